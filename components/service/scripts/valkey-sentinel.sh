#!/bin/sh
# Runs one of three sentinels, which promote a replica when the primary server is lost: https://valkey.io/topics/sentinel/
#
#   valkey-sentinel.sh FOLDER FIRST_PRIMARY      PASSWORD and OWN_HOST in the environment
set -eu
file=$1/sentinel.conf
umask 077

# Addresses of Services stay. Names it would look up again and again, and stand still while the DNS is away.
until own=$(getent hosts "$OWN_HOST") && first=$(getent hosts "$2"); do sleep 1; done

# It writes into its own configuration whom it knows, and who was elected when. That part outlives a restart.
known=$(grep -sE '^sentinel (monitor|myid|known-[a-z]+|[a-z]+-epoch) ' "$file" ||
  echo "sentinel monitor primary ${first%% *} 6379 2")

# Octavia 2024.1 has no option for a sentinel's password: anybody may ask who is primary, and nothing else.
cat >"$file.new" <<END
protected-mode no
user default on nopass -@all +ping +sentinel|masters +sentinel|get-master-addr-by-name
user sentinel on >$PASSWORD allchannels +@all
sentinel sentinel-user sentinel
sentinel sentinel-pass $PASSWORD
sentinel announce-ip ${own%% *}
$known
sentinel auth-pass primary $PASSWORD
sentinel down-after-milliseconds primary 5000
sentinel failover-timeout primary 15000
END
mv "$file.new" "$file"

# A connection that was begun while its Service had no pod keeps a processor busy: https://github.com/redis/redis/issues/9956
# With passwords that are set again, a sentinel connects anew.
ask() { REDISCLI_AUTH=$PASSWORD valkey-cli -p 26379 --user sentinel "$@"; }
while sleep 30; do
  ask info stats | grep -qE '^instantaneous_eventloop_cycles_per_sec:[0-9]{4}' || continue
  printf 'sentinel set primary auth-pass %s\nsentinel config set sentinel-pass %s\n' "$PASSWORD" "$PASSWORD" | ask || true
done &

exec valkey-server "$file" --sentinel
