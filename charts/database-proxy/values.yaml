# Image reference with tag or digest.
image: docker.io/library/haproxy:3.0.11
# Service that leads to the server that takes writes.
primary: database-primary
# Service of the other nodes, and the proxy's port for reads. Without the Service there is no such port.
secondary: ""
readerPort: 3307
# Names of the servers' pods, in the order in which one is chosen while that Service leads nowhere.
servers: []
# Port of servers and proxy.
port: 3306
# Where a server says whether it takes part in the cluster: HTTP status 200 of this path on this port. It is asked every so
# many seconds.
check: { port: 5566, path: /readiness, seconds: 1 }
# Sessions of a node's pods at once.
connections: 4096
# PriorityClass of the pods; empty for the cluster's default.
priorityClassName: ""
