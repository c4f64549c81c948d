apiVersion: v2
name: database-proxy
description: HAProxy on every node, which routes the node's pods to the MariaDB primary
type: application
version: 0.1.0
appVersion: "3.0.11"
kubeVersion: ">=1.30.0-0"
