#!/bin/sh
# Gives Debian's exporters the paths that they have in the published images.
set -eu
for name in blackbox mysqld; do
  [ ! -e "$1/usr/bin/prometheus-$name-exporter" ] || ln -s "prometheus-$name-exporter" "$1/usr/bin/${name}_exporter"
done
