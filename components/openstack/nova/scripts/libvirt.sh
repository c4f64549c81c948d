#!/bin/sh
# Runs libvirtd, alone on its node, on a socket that nova-compute shares. Running servers do not end with it.
#
# Usage: libvirt.sh check kvm|qemu|auto   says why the node cannot run servers of that kind
#        libvirt.sh run [GROUP]           servers have their disks as members of GROUP, a number; NODE_NAME, NODE_IP are set
#        libvirt.sh stop                  ends the node's servers, before the node itself is stopped
set -eu

refuse() {
  echo "$1" >&2
  echo "  fix: $2" >&2
  exit 1
}

check() {
  # A virtual machine may have the device, and processors that refuse.
  [ "$1" != kvm ] || { [ -c /dev/kvm ] && grep --quiet --word-regexp --extended-regexp 'vmx|svm' /proc/cpuinfo; } ||
    refuse "the node cannot use /dev/kvm: hardware virtualization is missing or disabled" \
      "enable virtualization in its firmware and load kvm_intel or kvm_amd; or remove its compute node label; or, for a trial, set genestack:nova.compute.virtType: qemu"
  # The pod sees the node's processes, and where nodes share a machine those of the others, which have networks of their own.
  for comm in $(grep --files-with-matches --line-regexp --extended-regexp 'libvirtd|virtqemud' /proc/[0-9]*/comm 2>/dev/null); do
    [ "$(readlink "${comm%comm}ns/net")" = "$(readlink /proc/self/ns/net)" ] || continue
    name=$(cat "$comm")
    refuse "the node runs $name, which would manage the same instances" \
      "stop and disable it: systemctl disable --now $name.service $name.socket"
  done
}

# A secret as libvirtd keeps it: what it is for, and the key, which Ceph writes in base64 as well.
ceph_secret() {
  mkdir -p -m 0700 /etc/libvirt/secrets
  cat >"/etc/libvirt/secrets/$1.xml" <<CONF
<secret ephemeral='no' private='yes'>
  <uuid>$1</uuid>
  <usage type='ceph'><name>$1</name></usage>
</secret>
CONF
  (umask 077 && sed -n 's/^[[:space:]]*key[[:space:]]*=[[:space:]]*//p' "$2" >"/etc/libvirt/secrets/$1.base64")
}

# Nodes hand servers over to each other. Their libvirtds know each other by a certificate; QEMU, whose servers may be anyone's,
# has another one, in a folder of the node's: servers outlive the files of the pod that started them.
trust_nodes() {
  identity=${LIBVIRT_IDENTITY:-/node-certificates/libvirt}
  [ -z "${MIGRATION_NETWORK:-}" ] ||
    NODE_IP=$(sh "${0%/*}/node-address.sh" "$MIGRATION_NETWORK" genestack:nova.migrationNetwork)
  mkdir -p /etc/pki/CA /etc/pki/libvirt/private /var/lib/libvirt/migration
  install -m 0444 "$identity-ca.crt" /etc/pki/CA/cacert.pem
  install -m 0444 /node-certificates/qemu-ca.crt /var/lib/libvirt/migration/ca-cert.pem
  for role in server client; do
    install -m 0444 "$identity.crt" "/etc/pki/libvirt/${role}cert.pem"
    install -m 0400 "$identity.key" "/etc/pki/libvirt/private/${role}key.pem"
    install -m 0444 /node-certificates/qemu.crt "/var/lib/libvirt/migration/$role-cert.pem"
    install -m 0400 -o libvirt-qemu /node-certificates/qemu.key "/var/lib/libvirt/migration/$role-key.pem"
  done
  cat >>/etc/libvirt/qemu.conf <<CONF
migration_address = "$NODE_IP"
migrate_tls_x509_cert_dir = "/var/lib/libvirt/migration"
migrate_tls_x509_verify = 1
CONF
  # By it nodes tell each other apart. Boards may have one in common, as nodes that share a machine do.
  [ -s /var/lib/libvirt/host-uuid ] || cat /proc/sys/kernel/random/uuid >/var/lib/libvirt/host-uuid
  cat >>/etc/libvirt/libvirtd.conf <<CONF
listen_addr = "$NODE_IP"
host_uuid = "$(cat /var/lib/libvirt/host-uuid)"
CONF
}

# VeNCrypt: a console accepts only TLS, with the console proxy's certificate. Running instances keep what they started with.
protect_consoles() {
  folder=/var/lib/libvirt/console
  mkdir -p "$folder"
  install -m 0444 /console-certificates/vnc-ca.crt "$folder/ca-cert.pem"
  install -m 0444 /console-certificates/vnc.crt "$folder/server-cert.pem"
  install -m 0400 -o libvirt-qemu /console-certificates/vnc.key "$folder/server-key.pem"
  cat >>/etc/libvirt/qemu.conf <<CONF
vnc_tls = 1
vnc_tls_x509_cert_dir = "$folder"
vnc_tls_x509_verify = 1
CONF
}

# QEMU writes all that servers say on their consoles to files, of which Nova shows the last 100 KiB: holes take the place of
# what is older than the last MiB.
trim_consoles() {
  for log in /var/lib/nova/instances/*/console.log; do
    [ -f "$log" ] || continue
    # The instance can be deleted at any moment, which must not end the caller's loop.
    old=$(($(stat --format=%s "$log") - 1048576)) || continue
    [ "$old" -le 0 ] || fallocate --punch-hole --offset 0 --length "$old" "$log" || continue
  done
}

# libvirt keeps the log of every instance that has ever run on the node.
prune_logs() {
  find /var/log/libvirt -name 'instance-*.log' -mtime +30 | while read -r log; do
    [ -e "/etc/libvirt/qemu/$(basename "$log" .log).xml" ] || rm -f "$log" || continue
  done
}

# Debian's udev leaves the device to a group whose number differs between node and image, also after each upgrade of its package.
open_kvm() { [ ! -c /dev/kvm ] || chmod 0666 /dev/kvm; }

# In version 1 of control groups a server begins in some of its libvirtd's, and ends with the pod where these are the pod's.
leave_groups() {
  [ ! -f /sys/fs/cgroup/cgroup.controllers ] || return 0
  for group in /sys/fs/cgroup/*/cgroup.procs; do echo $$ >"$group"; done
}

# Nova knows a node for good by the name that libvirt had for it first: its own, until it was called as in Kubernetes.
name_node() {
  file=/var/lib/libvirt/node-name
  [ -s "$file" ] ||
    if [ -e /var/lib/nova/compute_id ]; then hostname; else echo "$NODE_NAME"; fi >"$file"
  hostname "$(cat "$file")"
}

run() {
  # Which address and port a console has, nova-compute says; the ports are those that the console proxy may reach.
  cat >/etc/libvirt/qemu.conf <<'CONF'
stdio_handler = "file"
remote_display_port_min = 5900
remote_display_port_max = 6399
CONF
  [ $# -eq 0 ] || echo "group = \"+$1\"" >>/etc/libvirt/qemu.conf
  # One socket is root's. By the other one Ceilometer reads what servers do, and can change nothing.
  cat >/etc/libvirt/libvirtd.conf <<'CONF'
unix_sock_rw_perms = "0700"
unix_sock_ro_perms = "0777"
auth_unix_rw = "none"
auth_unix_ro = "none"
log_outputs = "3:stderr"
CONF
  [ ! -d /node-certificates ] || trust_nodes
  [ ! -d /console-certificates ] || protect_consoles
  for keyring in /ceph-keys/*/keyring; do
    [ ! -f "$keyring" ] || ceph_secret "$(basename "$(dirname "$keyring")")" "$keyring"
  done
  # nova-compute asks how much room there is for disks, and which firmware QEMU has: that is in this image only.
  mkdir -p /var/lib/nova/instances /var/lib/libvirt/firmware
  cp /usr/share/qemu/firmware/*.json /var/lib/libvirt/firmware/ 2>/dev/null || true
  # A network of libvirt's own, with a bridge and dnsmasq on the node, is of no use.
  rm -f /etc/libvirt/qemu/networks/autostart/*
  open_kvm
  # It stays in the pod's groups, and ends with them.
  while sleep 60; do
    trim_consoles
    open_kvm
  done &
  while :; do
    prune_logs
    sleep 86400
  done &
  leave_groups
  # QEMU inherits this. With the pod's value, the OOM killer would spare instances and kill the node's daemons.
  echo 0 >/proc/self/oom_score_adj || true
  # It inherits the limit too: librbd has a socket for each disk and OSD.
  exec unshare --uts sh "${0%/*}/open-files.sh" sh "$0" serve
}

# With a host name of its own.
serve() {
  name_node
  # Only with TLS, and to those who have the nodes' certificate.
  if [ -d /node-certificates ]; then set -- --listen; fi
  exec libvirtd --config /etc/libvirt/libvirtd.conf "$@"
}

running() { virsh --quiet list --name; }

# The buttons of all machines are pressed; those that are still on after a minute lose their power.
stop() {
  for server in $(running); do virsh --quiet shutdown "$server" || true; done
  left=60
  while [ -n "$(running)" ] && [ "$left" -gt 0 ]; do
    left=$((left - 1))
    sleep 1
  done
  for server in $(running); do virsh --quiet destroy "$server" || true; done
}

"$@"
