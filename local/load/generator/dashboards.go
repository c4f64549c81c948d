package main

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"regexp"
	"strings"
)

// regionField is in Horizon's form, hidden where there is one region to choose.
var regionField = regexp.MustCompile(`<input[^>]* name="region"[^>]* value="([^"]*)"`)

// logInToHorizon fetches the log-in form and sends it, as a browser does.
func (c *Cloud) logInToHorizon(ctx context.Context, tally *Tally) error {
	page := c.settings.Endpoints["horizon"] + "/auth/login/"
	form, err := c.send(ctx, tally, "GET", page, http.Header{}, nil)
	if err != nil {
		return err
	}
	if form.status != http.StatusOK {
		return form.failure()
	}
	fields := url.Values{
		"username": {c.settings.User},
		"password": {c.settings.Password},
		// Read where the dashboard is for several domains.
		"domain": {c.settings.Domain},
		"region": {"default"},
	}
	if found := regionField.FindSubmatch(form.body); found != nil {
		fields.Set("region", string(found[1]))
	}
	// Django wants to have its cookie back in the form too, and to know by https which page the form was on.
	header := http.Header{"Content-Type": {"application/x-www-form-urlencoded"}, "Referer": {page}}
	var cookies []string
	for _, cookie := range (&http.Response{Header: form.header}).Cookies() {
		cookies = append(cookies, cookie.Name+"="+cookie.Value)
		if cookie.Name == "csrftoken" {
			fields.Set("csrfmiddlewaretoken", cookie.Value)
		}
	}
	header.Set("Cookie", strings.Join(cookies, "; "))
	answer, err := c.send(ctx, tally, "POST", page, header, []byte(fields.Encode()))
	if err != nil {
		return err
	}
	if answer.status == http.StatusOK {
		return &Failure{Status: "not logged in", Message: "Horizon shows the login form again"}
	}
	if answer.status != http.StatusFound {
		return answer.failure()
	}
	return nil
}

// logInToSkyline does what the log-in page of its console does.
func (c *Cloud) logInToSkyline(ctx context.Context, tally *Tally) error {
	body, err := json.Marshal(object{
		"region":   c.settings.Region,
		"domain":   c.settings.Domain,
		"username": c.settings.User,
		"password": c.settings.Password,
	})
	if err != nil {
		return err
	}
	login := c.settings.Endpoints["skyline"] + "/api/openstack/skyline/api/v1/login"
	answer, err := c.send(ctx, tally, "POST", login, http.Header{"Content-Type": {"application/json"}}, body)
	if err != nil {
		return err
	}
	if answer.status != http.StatusOK {
		return answer.failure()
	}
	return nil
}
