//go:build tools

// Package tools pins Envoy Gateway, which is built from this module as well: it shares most packages with cert-manager.
package tools

import _ "github.com/envoyproxy/gateway/cmd/envoy-gateway"
