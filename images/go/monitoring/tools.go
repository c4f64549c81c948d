//go:build tools

// Package tools pins the Prometheus operator and kube-state-metrics, which are built from this module.
package tools

import (
	_ "github.com/prometheus-operator/prometheus-operator/cmd/operator"
	_ "github.com/prometheus-operator/prometheus-operator/cmd/prometheus-config-reloader"
	_ "k8s.io/kube-state-metrics/v2"
)
