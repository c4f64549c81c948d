package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// object is one of JSON.
type object = map[string]any

// Cloud sends requests to the services of a cloud, as its administrator.
type Cloud struct {
	settings Settings
	client   *http.Client

	// scope is the project that requests are for, as Keystone takes it.
	scope object
	// mutex guards the token, which all clients share, and who it is for.
	mutex    sync.Mutex
	token    string
	issued   time.Time
	identity Identity

	// ids of what requests refer to: "project", "domain", "network", ...
	ids map[string]string
}

// Identity is who a token is for.
type Identity struct {
	User struct {
		ID string `json:"id"`
	} `json:"user"`
	Project struct {
		ID     string `json:"id"`
		Domain struct {
			ID string `json:"id"`
		} `json:"domain"`
	} `json:"project"`
}

const (
	// answerTime is how long a request waits for its answer: longer than it may be queued.
	answerTime = 270 * time.Second
	// tokenTime is how long a token is used; Keystone's are good for an hour.
	tokenTime = 20 * time.Minute
	// mostRefusals is how often a request is repeated that is not measured.
	mostRefusals = 30
)

// microversions of the APIs, where bodies need a later one than the first.
var microversions = map[string]string{
	// The first one with servers that have no network.
	"nova": "compute 2.37",
	// The first one that answers with the resource provider that was made.
	"placement": "placement 1.20",
}

// errRefused says that a service has put a request off until there was no time left for it.
var errRefused = errors.New("the service refuses requests: 429 or 503 with Retry-After")

func newCloud(settings Settings) *Cloud {
	var dialer net.Dialer
	transport := &http.Transport{
		// The services close each connection after its answer.
		DisableKeepAlives: true,
		DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
			host, port, err := net.SplitHostPort(address)
			if err != nil || host != settings.Address && !slices.Contains(settings.Names, host) {
				return nil, fmt.Errorf("%s is not of the local cloud, which is at %s", address, settings.Address)
			}
			return dialer.DialContext(ctx, network, net.JoinHostPort(settings.Address, port))
		},
	}
	return &Cloud{
		settings: settings,
		client: &http.Client{
			Transport:     transport,
			Timeout:       answerTime,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
		ids: map[string]string{},
	}
}

// has tells whether the cloud has a service.
func (c *Cloud) has(service string) bool { return c.settings.Endpoints[service] != "" }

// Answer is what came back, read to its end.
type Answer struct {
	status int
	header http.Header
	body   []byte
}

// failure of an answer that is not the one wanted.
func (a *Answer) failure() error {
	return &Failure{Status: strconv.Itoa(a.status), Message: shortened(string(a.body))}
}

// shortened is the begin of a text, in one line.
func shortened(text string) string {
	text = strings.Join(strings.Fields(text), " ")
	if runes := []rune(text); len(runes) > 300 {
		return string(runes[:300]) + " ..."
	}
	return text
}

// send sends a request, again where the service puts it off.
func (c *Cloud) send(ctx context.Context, tally *Tally, method, url string, header http.Header, body []byte) (*Answer, error) {
	for refusals := 1; ; refusals++ {
		start := time.Now()
		answer, err := c.sendOnce(ctx, method, url, header, body)
		tally.request(time.Since(start))
		if err != nil {
			return nil, &Failure{Status: "no answer", Message: err.Error()}
		}
		after := answer.header.Get("Retry-After")
		refused := answer.status == http.StatusTooManyRequests || answer.status == http.StatusServiceUnavailable
		if !refused || after == "" {
			return answer, nil
		}
		tally.refuse()
		if tally.over() || refusals == mostRefusals || !sleep(ctx, delay(after)) {
			return nil, errRefused
		}
	}
}

func (c *Cloud) sendOnce(ctx context.Context, method, url string, header http.Header, body []byte) (*Answer, error) {
	request, err := http.NewRequestWithContext(ctx, method, url, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header = header
	response, err := c.client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return &Answer{response.StatusCode, response.Header, text}, err
}

// delay that Retry-After asks for, within bounds; a date counts as a second.
func delay(after string) time.Duration {
	seconds, err := strconv.Atoi(after)
	if err != nil {
		seconds = 1
	}
	return time.Duration(min(max(seconds, 0), 10)) * time.Second
}

// sleep waits, and tells whether it was to the end.
func sleep(ctx context.Context, duration time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(duration):
		return true
	}
}

// call asks a service for something with the shared token; `path` goes on from its endpoint. Whatever is not a success is
// an error.
func (c *Cloud) call(ctx context.Context, tally *Tally, method, service, path string, body any) ([]byte, error) {
	token, err := c.sharedToken(ctx)
	if err != nil {
		return nil, err
	}
	header := http.Header{"X-Auth-Token": {token}, "Accept": {"application/json"}}
	if version := microversions[service]; version != "" {
		header.Set("OpenStack-API-Version", version)
	}
	content, isFile := body.([]byte)
	if isFile {
		header.Set("Content-Type", "application/octet-stream")
	} else if body != nil {
		header.Set("Content-Type", "application/json")
		if content, err = json.Marshal(body); err != nil {
			return nil, err
		}
	}
	url := c.settings.Endpoints[service] + strings.ReplaceAll(path, "{project}", c.ids["project"])
	answer, err := c.send(ctx, tally, method, url, header, content)
	if err != nil {
		return nil, err
	}
	if answer.status >= 300 {
		return nil, answer.failure()
	}
	return answer.body, nil
}

// enter makes further requests for a project.
func (c *Cloud) enter(ctx context.Context, project object) error {
	c.scope = object{"project": project}
	c.token = ""
	if _, err := c.sharedToken(ctx); err != nil {
		return fmt.Errorf("cannot log in: %w", err)
	}
	c.ids["project"] = c.identity.Project.ID
	c.ids["domain"] = c.identity.Project.Domain.ID
	return nil
}

// sharedToken is that of all clients, as in a program that keeps its token.
func (c *Cloud) sharedToken(ctx context.Context) (string, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.token != "" && time.Since(c.issued) < tokenTime {
		return c.token, nil
	}
	answer, err := c.authenticate(ctx, nil)
	if err != nil {
		return "", err
	}
	var content struct {
		Token Identity `json:"token"`
	}
	if err := json.Unmarshal(answer.body, &content); err != nil {
		return "", err
	}
	c.token, c.issued, c.identity = answer.header.Get("X-Subject-Token"), time.Now(), content.Token
	return c.token, nil
}

// authenticate asks Keystone for a new token.
func (c *Cloud) authenticate(ctx context.Context, tally *Tally) (*Answer, error) {
	user := object{
		"name":     c.settings.User,
		"password": c.settings.Password,
		"domain":   object{"name": c.settings.Domain},
	}
	identity := object{"methods": []string{"password"}, "password": object{"user": user}}
	body, err := json.Marshal(object{"auth": object{"identity": identity, "scope": c.scope}})
	if err != nil {
		return nil, err
	}
	header := http.Header{"Content-Type": {"application/json"}}
	answer, err := c.send(ctx, tally, "POST", c.settings.Endpoints["keystone"]+"/auth/tokens", header, body)
	if err != nil {
		return nil, err
	}
	if answer.status != http.StatusCreated {
		return nil, answer.failure()
	}
	return answer, nil
}
