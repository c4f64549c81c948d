package main

import (
	"context"
	"errors"
	"fmt"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
)

// loadBalancer gives Services of type LoadBalancer the machine's address, where kube-proxy serves their ports.
type loadBalancer struct {
	client  kubernetes.Interface
	address string
}

func balanceLoad() int {
	return everySecond("address", "address that Services get", func(client kubernetes.Interface, address string) round {
		return loadBalancer{client, address}.round
	})
}

// round gives the address to every Service that waits for one, unless another has one of its ports.
func (b loadBalancer) round(ctx context.Context) error {
	services, err := b.client.CoreV1().Services("").List(ctx, meta.ListOptions{ResourceVersion: "0"})
	if err != nil {
		return err
	}
	taken := map[string]bool{}
	var waiting []core.Service
	for _, service := range services.Items {
		switch {
		case service.Spec.Type != core.ServiceTypeLoadBalancer || service.DeletionTimestamp != nil:
		case len(service.Status.LoadBalancer.Ingress) > 0:
			take(taken, service)
		default:
			waiting = append(waiting, service)
		}
	}
	var failed []error
	for _, service := range waiting {
		if !take(taken, service) {
			continue
		}
		service.Status.LoadBalancer.Ingress = []core.LoadBalancerIngress{{IP: b.address}}
		_, err := b.client.CoreV1().Services(service.Namespace).UpdateStatus(ctx, &service, meta.UpdateOptions{})
		failed = append(failed, err)
	}
	return errors.Join(failed...)
}

// take marks the ports of a Service as taken, if all of them are free.
func take(taken map[string]bool, service core.Service) bool {
	var ports []string
	for _, port := range service.Spec.Ports {
		name := fmt.Sprintf("%s/%d", port.Protocol, port.Port)
		if taken[name] {
			return false
		}
		ports = append(ports, name)
	}
	for _, name := range ports {
		taken[name] = true
	}
	return true
}
