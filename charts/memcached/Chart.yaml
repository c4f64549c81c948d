apiVersion: v2
name: memcached
description: memcached pods that clients address individually
type: application
version: 0.1.0
appVersion: "1.6.38"
kubeVersion: ">=1.30.0-0"
