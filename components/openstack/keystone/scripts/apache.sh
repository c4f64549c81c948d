#!/bin/sh
# Starts Apache, which reads clients' secrets nowhere but in its configuration: they are written there, in memory.
# Usage: apache.sh CONFIGURATION SECRETS TARGET   SECRETS has a folder for each provider, with the file clientSecret
set -eu
umask 077
for folder in "$2"/*; do
  # In quotes, " and \ mean something to Apache.
  secret=$(sed 's/\r$//; s/["\\]/\\&/g' "$folder/clientSecret")
  printf 'OIDCClientSecret "%s"\nOIDCOAuthClientSecret "%s"\n' "$secret" "$secret" >"$3/$(basename "$folder").conf"
done
exec apache2 -DFOREGROUND -f "$1"
