package main

import (
	"context"
	"syscall"
	"time"

	"github.com/cloudnativelabs/kube-router/v2/pkg/healthcheck"
)

// The time between the starts of two syncs is a multiple of a sync's CPU time, which is about 1 s with 150 pods. It is
// capped because peers refuse a new pod until the next sync has finished.
const (
	intervalPerCPUTime = 5
	minInterval        = time.Second
	maxInterval        = 4 * time.Second
)

// throttle limits the rate of syncs, each of which rewrites all rules of the node. A sync begins with a blocking send of
// a heartbeat and reads its caches afterwards, so delaying the receive batches the events in between.
func throttle(ctx context.Context, heartbeats <-chan *healthcheck.ControllerHeartbeat) {
	before := cpuTime()
	for range heartbeats {
		now := cpuTime()
		interval := min(max(intervalPerCPUTime*(now-before), minInterval), maxInterval)
		before = now
		select {
		case <-time.After(interval):
		case <-ctx.Done():
		}
	}
}

// cpuTime includes that of iptables and ipset.
func cpuTime() (total time.Duration) {
	for _, who := range []int{syscall.RUSAGE_SELF, syscall.RUSAGE_CHILDREN} {
		var usage syscall.Rusage
		if syscall.Getrusage(who, &usage) == nil {
			total += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
		}
	}
	return total
}
