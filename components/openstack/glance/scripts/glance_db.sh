#!/bin/sh
# Makes Glance's tables, or widens those that are there for this release, so that the programs of the one before still
# read them; `glance-manage db_contract` takes away what those needed, once they are gone.
# New tables are made at once: step by step they would get triggers, which a server with a binary log refuses.
set -eu
manage=/var/lib/openstack/bin/glance-manage
# An assignment, so that a failure ends the script: db_sync would contract the schema under the old pods.
version=$($manage db_version)
case $version in
*expand* | *contract*)
  $manage db_expand
  $manage db_migrate
  ;;
*) $manage db_sync ;;
esac
