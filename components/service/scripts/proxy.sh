#!/bin/sh
# Runs HAProxy, and reloads it when its certificate changes, which keeps its connections open.
# https://docs.haproxy.org/3.0/management.html#4
set -eu

certificate() { cksum </etc/certificate/tls.crt; }

known=$(certificate)
# Not with exec: the loop below would be a child of HAProxy's master, which exits only after all of its children.
haproxy -W -db -f /programs/proxy.cfg &
haproxy=$!

while sleep 60; do
  found=$(certificate)
  if [ "$found" != "$known" ]; then
    known=$found
    kill -USR2 "$haproxy"
  fi
done &

trap 'interrupted=true; kill -USR1 "$haproxy" || true' USR1
trap 'interrupted=true; kill -TERM "$haproxy" || true' TERM
# A trapped signal ends wait, too.
interrupted=true
while "$interrupted"; do
  interrupted=false status=0
  wait "$haproxy" || status=$?
done
exit "$status"
