package main

import (
	networking "k8s.io/api/networking/v1"
	"k8s.io/client-go/tools/cache"
)

// splitInformer presents each policy as one policy per direction. kube-router puts both directions of a policy into
// one chain, where an ingress rule also admits the egress of a pod that the same policy selects, and vice versa.
type splitInformer struct{ cache.SharedIndexInformer }

func (informer splitInformer) GetIndexer() cache.Indexer {
	return splitIndexer{informer.SharedIndexInformer.GetIndexer()}
}

type splitIndexer struct{ cache.Indexer }

// List is the only method through which the controller reads policies.
func (indexer splitIndexer) List() []any {
	var halves []any
	for _, item := range indexer.Indexer.List() {
		policy := item.(*networking.NetworkPolicy)
		for _, direction := range policy.Spec.PolicyTypes {
			half := *policy
			// Chains are named after the policy. No real name contains a slash.
			half.Name += "/" + string(direction)
			half.Spec.PolicyTypes = []networking.PolicyType{direction}
			if direction == networking.PolicyTypeIngress {
				half.Spec.Egress = nil
			} else {
				half.Spec.Ingress = nil
			}
			halves = append(halves, &half)
		}
	}
	return halves
}
