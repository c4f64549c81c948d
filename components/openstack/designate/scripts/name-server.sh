#!/bin/sh
# Answers for the zones that a catalog zone names (RFC 9432), and keeps them.
#
#   name-server.sh FOLDER SOURCE CATALOG      SOURCE: host that has all of them, on port 53
#
# KEY in the environment signs what it asks there.
set -eu
folder=$1 source=$2 catalog=$3

until address=$(getent hosts "$source"); do sleep 1; done
# BIND takes no name there.
address=${address%%[ 	]*}
cat >/tmp/named.conf <<END
options {
  directory "$folder";
  pid-file none;
  session-keyfile none;
  listen-on-v6 { any; };
  recursion no;
  notify no;
  dnssec-validation no;
  allow-transfer { none; };
  # Designate speaks from the addresses of its pods. Whoever else does makes the server ask for what is new, no more.
  allow-notify { any; };
  # Seconds between attempts to reach Designate, which may be away.
  min-retry-time 5;
  max-retry-time 10;
  catalog-zones { zone "$catalog" default-primaries { $address; } zone-directory "$folder" min-update-interval 1; };
};
controls { };
zone "$catalog" { type secondary; file "catalog"; primaries { $address; }; };
END
[ -z "${KEY:-}" ] || cat >>/tmp/named.conf <<END
key "$catalog" { algorithm hmac-sha256; secret "$KEY"; };
server $address { keys "$catalog"; };
END
exec named -g -c /tmp/named.conf
