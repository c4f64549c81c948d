# Image reference with tag or digest.
image: docker.io/library/memcached:1.6.38
# Servers. Clients spread their keys over them, so a lost one costs its share of the cache and nothing else.
replicas: 1
# Memory for items, MiB per server.
memory: 64
# Connections that a server accepts at once.
connections: 4096
# CPU request; memory follows from `memory`.
cpu: 10m
# PriorityClass of the pods; empty for the cluster's default.
priorityClassName: ""
# HAProxy for a proxy on each node, also without TLS. NetworkPolicies admit host-network clients only to pods on their own node.
proxyImage: ""
# Admits no client by itself: each brings its own NetworkPolicy. Otherwise all pods of the namespace are admitted.
restricted: false
# Secret whose key `password` clients must log in with, as the user `client`. Empty for no authentication.
passwordSecret: ""
# TLS from node to node, for clients that speak none: `proxyImage` is HAProxy, `certificate` the servers' Secret of type
# kubernetes.io/tls, and `trust` a Secret whose ca.crt vouches for it. Clients go to a port of the Service `<release>-proxy`
# for each server, from 11211 on. Without `proxyImage`, clients speak TLS themselves.
tls: {}
