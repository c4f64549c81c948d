#!/bin/sh
# Debian packages for what is asked for: `tools`, a `node` of the local cluster, what builds Python `packages` that come
# as source, what builds `images` or copies them to a `registry`, all `tests`, and the `browser`, the `bare-metal`
# machine, the `ldap-server`, the `ceph-tests` and the `registry-server` of other tests. Installs only what is missing.
set -eu

packages="ca-certificates gpg python3-venv tar"
case $1 in
  node) packages="$packages conntrack containerd containernetworking-plugins docker-registry e2fsprogs iproute2 ipset iptables
iputils-ping mmdebstrap nftables openssh-client openssl procps runc skopeo socat" ;;
  packages) packages="$packages gcc libc6-dev python3-dev" ;;
  tests) packages="$packages curl openssl zstd" ;;
  browser) packages="$packages chromium-headless-shell fonts-liberation libnss3-tools" ;;
  bare-metal) packages="$packages qemu-system-x86" ;;
  ldap-server) packages="$packages slapd" ;;
  ceph-tests) packages="$packages mmdebstrap qemu-utils" ;;
  images) packages="$packages mmdebstrap" ;;
  registry)
    # Any skopeo will do, so that this works on other systems too.
    if command -v skopeo >/dev/null; then exit 0; fi
    packages="$packages skopeo" ;;
  registry-server) packages="$packages apache2-utils docker-registry skopeo" ;;
esac

missing=""
for package in $packages; do
  [ "$(dpkg-query --show --showformat '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing="$missing $package"
done
[ -z "$missing" ] && exit 0

echo "  install Debian packages:$missing"
[ "$(id -u)" = 0 ] || { echo "error: only root can install them; fix: apt-get install$missing" >&2; exit 1; }
export DEBIAN_FRONTEND=noninteractive
log=$(mktemp)
trap 'rm -f "$log"' EXIT
# Nothing is started by an installation: the cluster runs a containerd of its own.
policy=/usr/sbin/policy-rc.d
[ -e "$policy" ] || { printf '#!/bin/sh\nexit 101\n' > "$policy"; chmod +x "$policy"; trap 'rm -f "$log" "$policy"' EXIT; }
# shellcheck disable=SC2086
if ! { apt-get update --quiet && apt-get install --yes --quiet --no-install-recommends $missing; } > "$log" 2>&1; then
  tail -5 "$log" >&2
  echo "error: Debian packages cannot be installed; fix: check apt's sources and the network, then run the same command again" >&2
  exit 1
fi
