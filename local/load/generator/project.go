package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// projectName is that of the project in which all is made that belongs to one. A start finds by it what an earlier run
// has left; another one of that name has another description.
const (
	projectName        = "load-generator"
	projectDescription = "Made by the load generator, which deletes it"
)

// unlimited are the quotas of the project, each with the path under which it is set and deleted.
var unlimited = []struct {
	service, path string
	quotas        object
}{
	{"neutron", "/v2.0/quotas/{project}", object{"quota": object{"port": -1}}},
	{"cinder", "/v3/{project}/os-quota-sets/{project}", object{"quota_set": object{"volumes": -1, "gigabytes": -1}}},
	{"nova", "/v2.1/os-quota-sets/{project}", object{"quota_set": object{"instances": -1, "cores": -1, "ram": -1}}},
}

// findOwnProject gives its id; empty where there is none.
func (c *Cloud) findOwnProject(ctx context.Context) (string, error) {
	found, err := c.entries(ctx, project, "?name="+projectName)
	for _, entry := range found {
		if entry["description"] == projectDescription {
			return project.referenceOf(entry), err
		}
	}
	return "", err
}

// makeOwnProject makes it, and gives its id.
func (c *Cloud) makeOwnProject(ctx context.Context) (string, error) {
	body := object{"name": projectName, "description": projectDescription, "domain_id": c.ids["domain"]}
	answer, err := c.call(ctx, nil, "POST", "keystone", "/projects", object{"project": body})
	if err != nil {
		return "", fmt.Errorf("cannot create the project %s: %w", projectName, err)
	}
	entry, err := project.parse(answer)
	return project.referenceOf(entry), err
}

// enterAsAdministrator makes further requests for a project, in which the user gets the role `admin`.
func (c *Cloud) enterAsAdministrator(ctx context.Context, id string) error {
	role := &Resource{service: "keystone", name: "role", plural: "roles", path: "/roles"}
	roles, err := c.entries(ctx, role, "?name=admin")
	if err != nil {
		return err
	}
	if len(roles) == 0 {
		return errors.New("Keystone has no role `admin`")
	}
	grant := fmt.Sprintf("/projects/%s/users/%s/roles/%s", id, c.identity.User.ID, role.referenceOf(roles[0]))
	if _, err := c.call(ctx, nil, "PUT", "keystone", grant, nil); err != nil {
		return err
	}
	return c.enter(ctx, object{"id": id})
}

// enterOwnProject makes the project, or finds that of an earlier run and empties it.
func (c *Cloud) enterOwnProject(ctx context.Context) error {
	id, err := c.findOwnProject(ctx)
	if err == nil && id == "" {
		id, err = c.makeOwnProject(ctx)
	}
	if err != nil {
		return err
	}
	if err := c.enterAsAdministrator(ctx, id); err != nil {
		return err
	}
	if err := c.deleteAll(ctx); err != nil {
		return err
	}
	for _, one := range unlimited {
		if !c.has(one.service) {
			continue
		}
		if _, err := c.call(ctx, nil, "PUT", one.service, one.path, one.quotas); err != nil {
			return fmt.Errorf("cannot set the quotas of %s: %w", one.service, err)
		}
	}
	return nil
}

// enterHome makes requests for the administrator's own project.
func (c *Cloud) enterHome(ctx context.Context) error {
	return c.enter(ctx, object{"name": c.settings.Project, "domain": object{"name": c.settings.Domain}})
}

// leaveOwnProject deletes the project with all that is in it.
func (c *Cloud) leaveOwnProject(ctx context.Context) error {
	if err := c.enterHome(ctx); err != nil {
		return err
	}
	id, err := c.findOwnProject(ctx)
	if err != nil || id == "" {
		return err
	}
	if err := c.enterAsAdministrator(ctx, id); err != nil {
		return err
	}
	// The project stays where something in it does: the next start finds it there.
	if err := c.deleteAll(ctx); err != nil {
		return err
	}
	if err := c.deleteSecurityGroup(ctx); err != nil {
		return err
	}
	for _, one := range unlimited {
		if !c.has(one.service) {
			continue
		}
		if _, err := c.call(ctx, nil, "DELETE", one.service, one.path, nil); err != nil && !isMissing(err) {
			return fmt.Errorf("cannot delete the quotas of %s: %w", one.service, err)
		}
	}
	if err := c.enterHome(ctx); err != nil {
		return err
	}
	return c.delete(ctx, nil, project, id)
}

// deleteSecurityGroup deletes the group that Neutron makes by itself in a project with networks. It makes it anew when it
// is asked for a list.
func (c *Cloud) deleteSecurityGroup(ctx context.Context) error {
	if !c.has("neutron") {
		return nil
	}
	group := &Resource{
		service: "neutron", name: "security group", plural: "security_groups", path: "/v2.0/security-groups",
	}
	groups, err := c.entries(ctx, group, "?project_id={project}")
	for _, entry := range groups {
		err = errors.Join(err, c.delete(ctx, nil, group, group.referenceOf(entry)))
	}
	return err
}

// isMissing tells whether an API does not know what it was asked for.
func isMissing(err error) bool {
	var failure *Failure
	return errors.As(err, &failure) && failure.Status == "404"
}

// entries of a list.
func (c *Cloud) entries(ctx context.Context, r *Resource, query string) ([]object, error) {
	answer, err := c.call(ctx, nil, "GET", r.service, r.path+query, nil)
	if err != nil {
		return nil, fmt.Errorf("cannot list %ss: %w", r.name, err)
	}
	var lists map[string]json.RawMessage
	if err := json.Unmarshal(answer, &lists); err != nil {
		return nil, err
	}
	var entries []object
	err = json.Unmarshal(lists[r.plural], &entries)
	return entries, err
}

const (
	// helpers make and delete side by side what is not measured.
	helpers = 10
	// patience is how long something may take until it can be used, or until the next one of many is gone.
	patience = 5 * time.Minute
)

// deleteAll deletes all that this program has made, in all services.
func (c *Cloud) deleteAll(ctx context.Context) error {
	for _, resource := range resources {
		if !c.has(resource.service) {
			continue
		}
		if err := c.deleteEach(ctx, resource); err != nil {
			return err
		}
	}
	return nil
}

// deleteEach deletes all of one kind, as many as a list shows at a time, and waits until they are gone.
func (c *Cloud) deleteEach(ctx context.Context, r *Resource) error {
	asked := map[string]bool{}
	var refusal error
	var seen [2]int
	moved := time.Now()
	for {
		left, err := c.ownReferences(ctx, r)
		if err != nil || len(left) == 0 {
			return err
		}
		// How many there are, and of how many the end has been accepted.
		if now := [2]int{len(left), len(asked)}; now != seen {
			seen, moved = now, time.Now()
		} else if time.Since(moved) > patience {
			return fmt.Errorf("%d %ss are not deleted, the first one is %s: %w", len(left), r.name, left[0],
				cmp.Or(refusal, errors.New("the log of "+r.service+" says why")))
		}
		fresh := slices.DeleteFunc(left, func(reference string) bool { return asked[reference] })
		refusal = c.askToDelete(ctx, r, fresh, asked)
		// What is being made cannot be deleted yet, and some things take a while to go.
		if (refusal != nil || len(fresh) == 0) && !sleep(ctx, pollInterval) {
			return ctx.Err()
		}
	}
}

// askToDelete sends a request for each, notes those that were accepted, and returns the first error.
func (c *Cloud) askToDelete(ctx context.Context, r *Resource, references []string, asked map[string]bool) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var mutex sync.Mutex
	return sideBySide(ctx, len(references), func(index int) error {
		_, err := c.call(ctx, nil, "DELETE", r.service, r.path+"/"+references[index], nil)
		if err != nil && !isMissing(err) {
			return err
		}
		mutex.Lock()
		defer mutex.Unlock()
		asked[references[index]] = true
		return nil
	})
}

// ownReferences of what this program has made.
func (c *Cloud) ownReferences(ctx context.Context, r *Resource) ([]string, error) {
	entries, err := c.entries(ctx, r, r.own)
	var found []string
	key := r.nameKey
	if key == "" {
		key = "name"
	}
	for _, entry := range entries {
		if strings.HasPrefix(text(entry[key]), prefix) {
			found = append(found, r.referenceOf(entry))
		}
	}
	return found, err
}

// sideBySide does something so many times, by some helpers, until the context ends; it returns the first error.
func sideBySide(ctx context.Context, times int, work func(index int) error) error {
	var group sync.WaitGroup
	var once sync.Once
	var first error
	indexes := make(chan int)
	for range min(helpers, times) {
		group.Go(func() {
			for index := range indexes {
				if err := work(index); err != nil {
					once.Do(func() { first = err })
				}
			}
		})
	}
	for index := range times {
		if ctx.Err() != nil {
			break
		}
		indexes <- index
	}
	close(indexes)
	group.Wait()
	return first
}
