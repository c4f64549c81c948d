// Command cert-manager is what the images of cert-manager hold. Its own programs are modules that no registry serves;
// these are made of the packages that they are made of, some of which only a module below cert-manager's path may use.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	logf "github.com/cert-manager/cert-manager/pkg/logs"
)

// programs by the first argument, which the image gives; they take the options that its chart gives them.
var programs = map[string]func(ctx context.Context, args []string) error{
	"acmesolver": solveChallenge,
	"cainjector": injectAuthorities,
	"controller": issueCertificates,
	"webhook":    checkObjects,
}

func main() {
	if len(os.Args) < 2 || programs[os.Args[1]] == nil {
		fmt.Fprintln(os.Stderr, "the first argument is acmesolver, cainjector, controller or webhook")
		os.Exit(2)
	}
	logf.InitLogs()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := programs[os.Args[1]](logf.NewContext(ctx, logf.Log, os.Args[1]), os.Args[2:])
	stop()
	logf.FlushLogs()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
