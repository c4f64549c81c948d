#!/bin/sh
# Starts haproxy, and has it read its certificate again whenever there is another one: connections that it has go on.
# https://docs.haproxy.org/3.0/management.html#4
set -eu

certificate() { cksum </etc/certificate/tls.crt; }

(
  known=$(certificate)
  while sleep 60; do
    found=$(certificate)
    if [ "$found" != "$known" ]; then
      known=$found
      kill -USR2 1
    fi
  done
) &
exec haproxy -W -db -f /programs/proxy.cfg
