package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync/atomic"
	"time"
)

// Resource is something that an API makes, lists and deletes.
type Resource struct {
	service string
	// name of one; plural is also the key around a list, as answers have it.
	name, plural string
	// singular is the key around one in an answer; empty where there is none.
	singular string
	// path of the collection, from the service's endpoint on.
	path string
	// details is what the OpenStack client adds to the path for a list.
	details string
	// own leaves out of a list what is other projects', which an administrator sees as well.
	own string
	// nameKey is the key of the name; default: "name".
	nameKey string
	// reference is what follows the collection's path for one of them; default: its id.
	reference func(entry object) string
	// status is the key that says how far it is, and ready its value once it can be used. Without them it is so when the
	// request to make it has been answered.
	status, ready string
	// body of the request that makes one.
	body func(name string, ids map[string]string) object
}

// The names of all that this program makes begin so, but for its project, which is called the same without the dash.
const prefix = "load-generator-"

var (
	project = &Resource{
		service: "keystone", name: "project", plural: "projects", singular: "project", path: "/projects",
		body: func(name string, ids map[string]string) object {
			return object{"project": object{"name": name, "domain_id": ids["domain"]}}
		},
	}
	image = &Resource{
		service: "glance", name: "image", plural: "images", path: "/v2/images", own: "?limit=1000&owner={project}",
		body: func(name string, _ map[string]string) object {
			return object{"name": name, "disk_format": "raw", "container_format": "bare"}
		},
	}
	provider = &Resource{
		service: "placement", name: "resource provider", plural: "resource_providers", path: "/resource_providers",
		reference: func(entry object) string { return text(entry["uuid"]) },
		body:      func(name string, _ map[string]string) object { return object{"name": name} },
	}
	secret = &Resource{
		service: "barbican", name: "secret", plural: "secrets", path: "/v1/secrets", own: "?limit=100",
		reference: func(entry object) string { return lastOf(text(entry["secret_ref"]), 1) },
		body: func(name string, _ map[string]string) object {
			return object{"name": name, "payload": "of no worth", "payload_content_type": "text/plain"}
		},
	}
	network = &Resource{
		service: "neutron", name: "network", plural: "networks", singular: "network", path: "/v2.0/networks",
		own: "?project_id={project}",
		body: func(name string, _ map[string]string) object {
			return object{"network": object{"name": name}}
		},
	}
	port = &Resource{
		service: "neutron", name: "port", plural: "ports", singular: "port", path: "/v2.0/ports",
		own: "?project_id={project}",
		body: func(name string, ids map[string]string) object {
			return object{"port": object{"name": name, "network_id": ids["network"]}}
		},
	}
	volume = &Resource{
		service: "cinder", name: "volume", plural: "volumes", singular: "volume", path: "/v3/{project}/volumes",
		details: "/detail", status: "status", ready: "available",
		body: func(name string, _ map[string]string) object {
			return object{"volume": object{"name": name, "size": 1}}
		},
	}
	flavor = &Resource{
		service: "nova", name: "flavor", plural: "flavors", singular: "flavor", path: "/v2.1/flavors",
		body: func(name string, _ map[string]string) object {
			return object{"flavor": object{"name": name, "ram": 64, "vcpus": 1, "disk": 1}}
		},
	}
	server = &Resource{
		service: "nova", name: "instance", plural: "servers", singular: "server", path: "/v2.1/servers",
		details: "/detail", status: "status", ready: "ACTIVE",
		body: func(name string, ids map[string]string) object {
			return object{"server": object{
				"name": name, "imageRef": ids["image"], "flavorRef": ids["flavor"], "networks": "none",
			}}
		},
	}
	stack = &Resource{
		service: "heat", name: "stack", plural: "stacks", singular: "stack", path: "/v1/{project}/stacks",
		nameKey: "stack_name", status: "stack_status", ready: "CREATE_COMPLETE",
		// Its name and its id.
		reference: func(entry object) string {
			links, _ := entry["links"].([]any)
			if len(links) == 0 {
				return ""
			}
			link, _ := links[0].(object)
			return lastOf(text(link["href"]), 2)
		},
		body: func(name string, _ map[string]string) object {
			return object{"stack_name": name, "template": object{
				"heat_template_version": "2013-05-23",
				"resources":             object{"random": object{"type": "OS::Heat::RandomString"}},
			}}
		},
	}
)

// resources in the order in which they can be deleted.
var resources = []*Resource{stack, server, volume, image, secret, port, network, flavor, provider, project}

func text(value any) string {
	text, _ := value.(string)
	return text
}

// lastOf gives the last segments of a URL's path.
func lastOf(url string, segments int) string {
	parts := strings.Split(url, "/")
	return strings.Join(parts[max(len(parts)-segments, 0):], "/")
}

func (r *Resource) referenceOf(entry object) string {
	if r.reference != nil {
		return r.reference(entry)
	}
	return text(entry["id"])
}

var (
	made atomic.Int64
	// pollInterval is what the OpenStack client waits before it asks again how far something is.
	pollInterval = 2 * time.Second
)

// list asks for a list as the OpenStack client does.
func (c *Cloud) list(ctx context.Context, tally *Tally, r *Resource) error {
	_, err := c.call(ctx, tally, "GET", r.service, r.path+r.details, nil)
	return err
}

// make makes one, and waits until it can be used. The reference is there as soon as there is something to delete.
func (c *Cloud) make(ctx context.Context, tally *Tally, r *Resource) (reference string, err error) {
	body := r.body(fmt.Sprintf("%s%s-%d", prefix, strings.ReplaceAll(r.name, " ", "-"), made.Add(1)), c.ids)
	answer, err := c.call(ctx, tally, "POST", r.service, r.path, body)
	if err != nil {
		return "", err
	}
	entry, err := r.parse(answer)
	if err != nil {
		return "", err
	}
	reference = r.referenceOf(entry)
	if r.status != "" {
		err = c.await(ctx, tally, r, reference, r.ready)
	}
	return reference, err
}

// delete deletes one, and waits until it is gone.
func (c *Cloud) delete(ctx context.Context, tally *Tally, r *Resource, reference string) error {
	if _, err := c.call(ctx, tally, "DELETE", r.service, r.path+"/"+reference, nil); err != nil {
		return err
	}
	if r.status == "" {
		return nil
	}
	err := c.await(ctx, tally, r, reference, deleted)
	if failure, ok := err.(*Failure); ok && failure.Status == "404" {
		return nil
	}
	return err
}

// makeAndDelete is one call of the operation of that name. What could not be used is deleted as well.
func (c *Cloud) makeAndDelete(ctx context.Context, tally *Tally, r *Resource) error {
	reference, err := c.make(ctx, tally, r)
	if reference == "" {
		return err
	}
	if deletion := c.delete(ctx, tally, r, reference); err == nil {
		err = deletion
	}
	return err
}

// deleted is the status of a stack that is gone; of all else there is none any more.
const deleted = "DELETE_COMPLETE"

// await asks for something until it has the status that is wanted, or one that says that it failed.
func (c *Cloud) await(ctx context.Context, tally *Tally, r *Resource, reference, wanted string) error {
	status := "new"
	for sleep(ctx, pollInterval) {
		answer, err := c.call(ctx, tally, "GET", r.service, r.path+"/"+reference, nil)
		if err != nil {
			return err
		}
		entry, err := r.parse(answer)
		if err != nil {
			return err
		}
		status = text(entry[r.status])
		if status == wanted {
			return nil
		}
		if lower := strings.ToLower(status); strings.Contains(lower, "error") || strings.Contains(lower, "fail") {
			return &Failure{Status: status, Message: reason(r, entry)}
		}
	}
	return &Failure{Status: "unfinished", Message: fmt.Sprintf("the %s was still %s", r.name, status)}
}

// reason that an API gives for the status of something.
func reason(r *Resource, entry object) string {
	if fault, ok := entry["fault"].(object); ok {
		return shortened(text(fault["message"]))
	}
	if reason := text(entry["stack_status_reason"]); reason != "" {
		return shortened(reason)
	}
	return "the log of " + r.service + " says why"
}

// parse gives the one in an answer.
func (r *Resource) parse(answer []byte) (object, error) {
	var content object
	if err := json.Unmarshal(answer, &content); err != nil {
		return nil, fmt.Errorf("%s answers with no %s: %w", r.service, r.name, err)
	}
	if r.singular == "" {
		return content, nil
	}
	entry, ok := content[r.singular].(object)
	if !ok {
		return nil, fmt.Errorf("%s answers with no %s", r.service, r.name)
	}
	return entry, nil
}
