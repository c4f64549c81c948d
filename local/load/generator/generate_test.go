package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestMain(m *testing.M) {
	pollInterval, quiet, rest = time.Millisecond, 0, time.Millisecond
	os.Exit(m.Run())
}

// run gives the results by service and operation, and all other events.
func run(t *testing.T, ctx context.Context, settings Settings) (map[string]*Result, []any) {
	t.Helper()
	results := map[string]*Result{}
	var others []any
	err := generate(ctx, settings, func(event any) {
		if result, ok := event.(*Result); ok {
			results[result.Service+": "+result.Operation] = result
		} else {
			others = append(others, event)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	return results, others
}

// left names what is in the cloud beside what was there before.
func (f *fakeCloud) left() []string {
	var names []string
	for key, entries := range f.entries {
		for _, entry := range entries {
			// Neutron deletes subnets with their network.
			if entry["id"] != "home" && key != "neutron/subnets" {
				names = append(names, key+" "+text(entry["name"]))
			}
		}
	}
	for service, unlimited := range f.unlimited {
		if unlimited {
			names = append(names, "quotas of "+service)
		}
	}
	return names
}

func TestEveryServiceIsMeasuredAndNothingStays(t *testing.T) {
	cloud := newFakeCloud(t)
	services := strings.Fields("keystone glance placement barbican neutron cinder nova heat horizon skyline")
	results, others := run(t, t.Context(), cloud.settings(services...))
	// Two operations of each API, Keystone's tokens, and two log-ins.
	if len(results) != 2*8+1+2 {
		t.Errorf("%d operations", len(results))
	}
	for name, result := range results {
		if len(result.Calls) == 0 || len(result.Failures) > 0 || result.Refused > 0 {
			t.Errorf("%s: %d calls, %d refused", name, len(result.Calls), result.Refused)
			for _, failures := range result.Failures {
				t.Error(*failures)
			}
		}
	}
	firsts := 0
	for _, event := range others {
		if first, ok := event.(First); ok {
			firsts++
			if first.Failure != "" {
				t.Errorf("first call of %s: %s", first.Service, first.Failure)
			}
		}
	}
	if firsts != 2*len(services) {
		t.Errorf("%d first calls", firsts)
	}
	if left := cloud.left(); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestListsHaveTheRecordsThatWereAskedFor(t *testing.T) {
	cloud := newFakeCloud(t)
	settings := cloud.settings("neutron", "placement")
	settings.Records = 25
	most := map[string]int{}
	cloud.before = func(_ http.ResponseWriter, r *http.Request) bool {
		cloud.mutex.Lock()
		defer cloud.mutex.Unlock()
		for key, entries := range cloud.entries {
			most[key] = max(most[key], len(entries))
		}
		return false
	}
	run(t, t.Context(), settings)
	if ports := most["neutron/ports"]; ports < 25 || ports > 25+settings.Clients {
		t.Errorf("%d ports", ports)
	}
	if providers := most["placement/resource_providers"]; providers < 10 || providers > 10+settings.Clients {
		t.Errorf("%d resource providers", providers)
	}
}

func TestAStartRemovesWhatAnEarlierRunLeftAndNothingElse(t *testing.T) {
	cloud := newFakeCloud(t)
	cloud.entries["keystone/projects"] = append(cloud.entries["keystone/projects"],
		object{"id": "users", "name": "load-generator", "description": "for my own tests"},
		object{"id": "old", "name": "load-generator", "description": projectDescription})
	cloud.entries["neutron/ports"] = []object{{"id": "a", "name": "load-generator-port-7"}, {"id": "b", "name": "load-balancer"}}
	run(t, t.Context(), cloud.settings("keystone"))
	left := cloud.left()
	slices.Sort(left)
	if !slices.Equal(left, []string{"keystone/projects load-generator", "neutron/ports load-balancer"}) {
		t.Errorf("left behind: %v", left)
	}
}

func TestAnInterruptEndsTheLoadAndLeavesNothing(t *testing.T) {
	cloud := newFakeCloud(t)
	settings := cloud.settings("neutron")
	settings.Seconds = 600
	ctx, interrupt := context.WithCancel(t.Context())
	var lists atomic.Int64
	cloud.before = func(_ http.ResponseWriter, r *http.Request) bool {
		if r.Method == "GET" && r.URL.RequestURI() == "/neutron/v2.0/ports" && lists.Add(1) == 20 {
			interrupt()
		}
		return false
	}
	if results, _ := run(t, ctx, settings); len(results) > 0 {
		t.Errorf("%d results of what was not finished", len(results))
	}
	if left := cloud.left(); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestRefusalsAreRepeatedAndFailuresCounted(t *testing.T) {
	cloud := newFakeCloud(t)
	var lists atomic.Int64
	cloud.before = func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.RequestURI() != "/glance/v2/images" || r.Method != "GET" {
			return false
		}
		// The first one is before the load.
		switch lists.Add(1) {
		case 2:
			w.Header().Set("Retry-After", "0")
			http.Error(w, "busy", 503)
		case 3:
			http.Error(w, "busy", 503)
		case 4:
			http.Error(w, "the  cause\n", 500)
		case 5:
			http.Error(w, "another one", 500)
		case 6:
			w.Header().Set("Retry-After", "0")
			http.Error(w, "busy", 429)
		default:
			return false
		}
		return true
	}
	results, _ := run(t, t.Context(), cloud.settings("glance"))
	result := results["glance: list of images"]
	if result.Refused != 2 || len(result.Calls) == 0 {
		t.Errorf("%d refused, %d calls", result.Refused, len(result.Calls))
	}
	counts := map[string]int{}
	for _, failures := range result.Failures {
		counts[failures.Status] = failures.Count
	}
	if len(counts) != 2 || counts["503"] != 1 || counts["500"] != 2 {
		t.Errorf("failures: %v", counts)
	}
}

func TestWhatCannotBeUsedIsAFailureAndDeleted(t *testing.T) {
	cloud := newFakeCloud(t)
	var asked atomic.Int64
	cloud.before = func(w http.ResponseWriter, r *http.Request) bool {
		// Ten servers are made before the load, and each is asked for twice.
		if r.Method != "GET" || !strings.HasPrefix(r.URL.Path, "/nova/v2.1/servers/id-") || asked.Add(1) != 21 {
			return false
		}
		answer(w, 200, object{"server": object{"status": "ERROR", "fault": object{"message": "No valid host was found."}}})
		return true
	}
	results, _ := run(t, t.Context(), cloud.settings("nova"))
	failures := results["nova: instance created and deleted"].Failures
	if len(failures) != 1 || *failures[0] != (Failures{"ERROR", 1, "No valid host was found."}) {
		t.Errorf("failures: %v", failures)
	}
	if left := cloud.left(); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestOnlyTheLocalCloudIsSpokenTo(t *testing.T) {
	var requests atomic.Int64
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	t.Cleanup(other.Close)
	cloud := newFakeCloud(t)

	// The cloud is said to be at another address than the one that its endpoints have.
	settings := cloud.settings("keystone")
	settings.Endpoints = map[string]string{"keystone": other.URL}
	settings.Address = "cloud.invalid"
	err := generate(t.Context(), settings, func(any) {})
	if err == nil || !strings.Contains(err.Error(), "is not of the local cloud") {
		t.Errorf("error: %v", err)
	}

	// A service sends its clients elsewhere.
	cloud.before = func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/glance/v2/images" {
			return false
		}
		http.Redirect(w, r, other.URL, http.StatusTemporaryRedirect)
		return true
	}
	err = generate(t.Context(), cloud.settings("glance"), func(any) {})
	if err == nil || !strings.Contains(err.Error(), "307") {
		t.Errorf("error: %v", err)
	}
	if requests.Load() > 0 {
		t.Errorf("%d requests went elsewhere", requests.Load())
	}
}
