package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// Operation is something that clients do over and over.
type Operation struct {
	name string
	// call does it once.
	call func(ctx context.Context, tally *Tally) error
}

// Result is what came of an operation.
type Result struct {
	Event     string `json:"event"`
	Service   string `json:"service"`
	Operation string `json:"operation"`
	// Seconds from the begin of the first call to the end of the last one.
	Seconds float64 `json:"seconds"`
	// Calls that were done as they should be, each with its milliseconds.
	Calls []int64 `json:"calls"`
	// Longest request, in milliseconds, whatever came of it.
	Longest int64 `json:"longest"`
	// Refused requests: status 429 or 503 with Retry-After.
	Refused  int         `json:"refused"`
	Failures []*Failures `json:"failures"`
}

// Step says what comes next.
type Step struct {
	Event string `json:"event"`
	Text  string `json:"text"`
}

// First is a single call, while nobody else makes any: before the load and after it.
type First struct {
	Event        string `json:"event"`
	Service      string `json:"service"`
	Milliseconds int64  `json:"milliseconds"`
	// Failure is why it came to nothing; empty if it did not.
	Failure string `json:"failure"`
}

// fewest entries of a list.
const fewest = 10

var (
	// quiet is how long nothing is asked for before an operation, while whoever reads the events notes where it begins.
	quiet = time.Second
	// rest is what a client takes after a failure.
	rest = time.Second
)

// generate is the recipe: it puts load on the services, and leaves nothing in the cloud.
func generate(ctx context.Context, settings Settings, tell func(event any)) error {
	cloud := newCloud(settings)
	if err := cloud.enterHome(ctx); err != nil {
		return err
	}
	err := cloud.load(ctx, tell)
	if ctx.Err() != nil {
		err = nil
	}
	tell(Step{"step", "delete all that was made"})
	// Also after an interrupt.
	if deletion := cloud.leaveOwnProject(context.WithoutCancel(ctx)); deletion != nil {
		err = errors.Join(err, fmt.Errorf("something is left in the project %s: %w", projectName, deletion))
	}
	return err
}

func (c *Cloud) load(ctx context.Context, tell func(event any)) error {
	tell(Step{"step", "make a project, without what an earlier run has left"})
	if err := c.enterOwnProject(ctx); err != nil {
		return err
	}
	operations := map[string][]Operation{}
	for _, service := range c.settings.Services {
		tell(Step{"step", "prepare " + service})
		found, err := c.prepare(ctx, service)
		if err != nil {
			return fmt.Errorf("cannot prepare %s: %w", service, err)
		}
		operations[service] = found
	}
	first := func() {
		for _, service := range c.settings.Services {
			tell(firstCall(ctx, service, operations[service][0]))
		}
	}
	first()
	for _, service := range c.settings.Services {
		for _, operation := range operations[service] {
			tell(Step{"begin", service + ": " + operation.name})
			if !sleep(ctx, quiet) {
				return ctx.Err()
			}
			result := c.measure(ctx, operation)
			if ctx.Err() != nil {
				return ctx.Err()
			}
			result.Service = service
			tell(result)
		}
	}
	first()
	return nil
}

func firstCall(ctx context.Context, service string, operation Operation) First {
	start := time.Now()
	err := operation.call(ctx, nil)
	first := First{Event: "first", Service: service, Milliseconds: time.Since(start).Milliseconds()}
	if err != nil {
		first.Failure = err.Error()
	}
	return first
}

// prepare makes what the operations of a service need, and what its lists have.
func (c *Cloud) prepare(ctx context.Context, service string) ([]Operation, error) {
	records := max(fewest, c.settings.Records)
	switch service {
	case "keystone":
		token := Operation{"token", func(ctx context.Context, tally *Tally) error {
			_, err := c.authenticate(ctx, tally)
			return err
		}}
		operations, err := c.fill(ctx, project, fewest)
		return append([]Operation{token}, operations...), err
	case "glance":
		return c.fill(ctx, image, records)
	case "placement":
		return c.fill(ctx, provider, fewest)
	case "barbican":
		return c.fill(ctx, secret, fewest)
	case "neutron":
		if err := c.makeNetwork(ctx); err != nil {
			return nil, err
		}
		return c.fill(ctx, port, records)
	case "cinder":
		return c.prepareVolumes(ctx, records)
	case "nova":
		if err := c.makeBootable(ctx); err != nil {
			return nil, err
		}
		return c.fill(ctx, server, fewest)
	case "heat":
		return c.fill(ctx, stack, fewest)
	case "horizon":
		return []Operation{{"login", c.logInToHorizon}}, nil
	case "skyline":
		return []Operation{{"login", c.logInToSkyline}}, nil
	}
	return nil, errors.New("it has no operations here")
}

// fill makes so many, and gives the operations that all such resources have.
func (c *Cloud) fill(ctx context.Context, r *Resource, count int) ([]Operation, error) {
	// One that cannot be made ends it for all.
	all, stop := context.WithCancel(ctx)
	defer stop()
	err := sideBySide(all, count, func(int) error {
		one, cancel := context.WithTimeout(all, patience)
		defer cancel()
		_, err := c.make(one, nil, r)
		if err != nil {
			stop()
		}
		return err
	})
	return []Operation{
		listing(c, r),
		{r.name + " created and deleted", func(ctx context.Context, tally *Tally) error {
			return c.makeAndDelete(ctx, tally, r)
		}},
	}, err
}

func listing(c *Cloud, r *Resource) Operation {
	return Operation{"list of " + r.name + "s", func(ctx context.Context, tally *Tally) error {
		return c.list(ctx, tally, r)
	}}
}

// makeNetwork makes one whose ports have addresses.
func (c *Cloud) makeNetwork(ctx context.Context) (err error) {
	if c.ids["network"], err = c.make(ctx, nil, network); err != nil {
		return err
	}
	subnet := object{"network_id": c.ids["network"], "ip_version": 4, "cidr": "10.128.0.0/16"}
	_, err = c.call(ctx, nil, "POST", "neutron", "/v2.0/subnets", object{"subnet": subnet})
	return err
}

// prepareVolumes makes volumes, where Cinder has a backend to make them on.
func (c *Cloud) prepareVolumes(ctx context.Context, count int) ([]Operation, error) {
	pool := &Resource{service: "cinder", name: "pool", plural: "pools", path: "/v3/{project}/scheduler-stats/get_pools"}
	pools, err := c.entries(ctx, pool, "")
	if err != nil || len(pools) == 0 {
		return []Operation{listing(c, volume)}, err
	}
	return c.fill(ctx, volume, count)
}

// makeBootable makes an image with content, and a flavor.
func (c *Cloud) makeBootable(ctx context.Context) (err error) {
	if c.ids["image"], err = c.make(ctx, nil, image); err != nil {
		return err
	}
	if _, err = c.call(ctx, nil, "PUT", "glance", "/v2/images/"+c.ids["image"]+"/file", make([]byte, 1<<20)); err != nil {
		return err
	}
	c.ids["flavor"], err = c.make(ctx, nil, flavor)
	return err
}

// measure has all clients repeat an operation, each as soon as its last call has been answered.
func (c *Cloud) measure(ctx context.Context, operation Operation) *Result {
	start := time.Now()
	length := time.Duration(c.settings.Seconds * float64(time.Second))
	tally := &Tally{until: start.Add(length), calls: []int64{}, failures: []*Failures{}}
	bounded, cancel := context.WithTimeout(ctx, length+patience)
	defer cancel()
	var clients sync.WaitGroup
	for range c.settings.Clients {
		clients.Go(func() {
			for tally.begin() {
				begun := time.Now()
				err := operation.call(bounded, tally)
				switch {
				case err == nil:
					tally.succeed(time.Since(begun))
				case ctx.Err() != nil:
					return
				case !errors.Is(err, errRefused):
					tally.fail(err)
					sleep(bounded, rest)
				}
			}
		})
	}
	clients.Wait()
	return &Result{
		Event:     "result",
		Operation: operation.name,
		Seconds:   time.Since(start).Seconds(),
		Calls:     tally.calls,
		Longest:   tally.longest.Milliseconds(),
		Refused:   tally.refused,
		Failures:  tally.failures,
	}
}
