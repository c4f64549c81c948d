#!/bin/sh
# Runs a server of Valkey, which has each change on its disk before it answers.
#
#   valkey.sh FOLDER [SENTINEL...]      PASSWORD and OWN_HOST in the environment
set -eu
folder=$1
shift

# The server that two of the three sentinels name: one alone may have missed a failover.
elected() {
  for sentinel; do
    timeout 3 valkey-cli -h "$sentinel" -p 26379 sentinel get-master-addr-by-name primary | head -n 1
  done | sort | uniq -d | grep .
}

ask() { REDISCLI_AUTH=$PASSWORD timeout 3 valkey-cli "$@" 2>&1; }

replication() {
  until own=$(getent hosts "$OWN_HOST") && primary=$(elected "$@"); do sleep 1; done
  [ "$primary" = "${own%% *}" ] || echo "replicaof $primary 6379"
  echo "replica-announce-ip ${own%% *}"
  echo "primaryauth $PASSWORD"
  # During a rotation, the primary still has the old password. Sentinels would elect this replica, although it falls behind.
  if ask -h "$primary" ping | grep -q WRONGPASS; then echo "replica-priority 0"; fi
  # One that is cut off from the others takes no more writes by the time that they replace it.
  echo "min-replicas-to-write 1"
  echo "min-replicas-max-lag 3"
}

options=$([ $# = 0 ] || replication "$@")

case $options in *"replica-priority 0"*)
  until ask info replication | grep -q '^master_link_status:up' && ask config set replica-priority 100; do sleep 1; done &
esac

exec valkey-server - <<END
dir $folder
requirepass $PASSWORD
protected-mode no
appendonly yes
appendfsync always
save ""
$options
END
