#!/bin/bash
# Waits until each target accepts a TCP connection, or fails at the deadline.
#
#   await-connections.sh SECONDS TARGET...      TARGET: HOST:PORT, or several joined by commas, of which one must accept
#
# It is inlined into a container's command, where Kubernetes expands $(NAME) and $$: use neither.
deadline=$1
shift
for target; do
  until
    for server in ${target//,/ }; do
      error=$(timeout 3 bash -c ": </dev/tcp/${server%:*}/${server##*:}" 2>&1) && break
    done
  do
    if ((SECONDS >= deadline)); then
      error=${error%%$'\n'*} error=${error##*: }
      echo "Cannot connect to $target after $deadline s: ${error:-timed out}." >&2
      echo "Its pods are not ready, or a NetworkPolicy blocks the connection." >&2
      exit 1
    fi
    sleep 1
  done
done
