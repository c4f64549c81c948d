package main

import (
	"maps"
	"strings"

	"github.com/cloudnativelabs/kube-router/v2/pkg/utils"
)

// ownSets hides other programs' ipsets from the controller, which would reset them to what it read one sync earlier.
type ownSets struct{ utils.IPSetHandler }

func (sets ownSets) Save() error {
	if err := sets.IPSetHandler.Save(); err != nil {
		return err
	}
	maps.DeleteFunc(sets.Sets(), func(name string, _ *utils.Set) bool {
		return !strings.HasPrefix(name, "KUBE-SRC-") && !strings.HasPrefix(name, "KUBE-DST-")
	})
	return nil
}
