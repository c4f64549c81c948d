#!/bin/sh
# Writes the image's public CAs, and each CA_FILE that exists, to BUNDLE.
#
#   ca-bundle.sh BUNDLE PYTHON CA_FILE...
set -eu
bundle=$1 python=$2
shift 2
public=/etc/ssl/certs/ca-certificates.crt
[ -s "$public" ] || public=$("$python" -m certifi)
for file in "$public" "$@"; do
  # A file may lack its last newline.
  if [ -s "$file" ]; then cat "$file" && echo; fi
done >"$bundle"
