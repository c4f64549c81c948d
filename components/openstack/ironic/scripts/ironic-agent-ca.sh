#!/bin/sh
# Starts ironic-conductor with [agent] api_ca_file, which Ironic copies into the agent's virtual media.
# Without CA_FILE, as with a public CA, the option stays unset and the ramdisk uses its own trust store.
#
#   ironic-agent-ca.sh CA_FILE BUNDLE PYTHON PROGRAM ARGUMENT...
set -eu
ca=$1 bundle=$2 python=$3
shift 3
if [ -s "$ca" ]; then
  # The agent verifies image downloads with the same file, so it needs the public CAs too.
  public=$("$python" -m certifi)
  { cat "$public" && echo && cat "$ca"; } >"$bundle"
  export OS_AGENT__API_CA_FILE="$bundle"
fi
exec "$@"
