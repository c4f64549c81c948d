package main

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/cert-manager/cert-manager/pkg/issuer/acme/http/solver"
	logf "github.com/cert-manager/cert-manager/pkg/logs"
	"github.com/spf13/pflag"
)

// solveChallenge serves the page by which an authority sees that a name leads here.
func solveChallenge(ctx context.Context, args []string) error {
	var page solver.HTTP01Solver
	flags := pflag.NewFlagSet("acmesolver", pflag.ContinueOnError)
	flags.IntVar(&page.ListenPort, "listen-port", 8089, "port")
	flags.StringVar(&page.Domain, "domain", "", "hostname to validate")
	flags.StringVar(&page.Token, "token", "", "token of the HTTP-01 challenge")
	flags.StringVar(&page.Key, "key", "", "response to the challenge")
	if err := flags.Parse(args); err != nil {
		return err
	}
	context.AfterFunc(ctx, func() {
		end, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		_ = page.Shutdown(end)
	})
	if err := page.Listen(logf.FromContext(ctx)); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
