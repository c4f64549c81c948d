package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"time"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

// round brings the cluster to what it should be, as far as a controller looks after it.
type round func(context.Context) error

// everySecond is the program of a controller, which goes on when a round has failed. Beside the kubeconfig it is told one
// thing, by an option of this name.
func everySecond(option, usage string, controller func(client kubernetes.Interface, value string) round) int {
	flags := flag.NewFlagSet(os.Args[0], flag.ExitOnError)
	kubeconfig := flags.String("kubeconfig", "", "kubeconfig file")
	value := flags.String(option, "", usage)
	_ = flags.Parse(os.Args[1:])
	config, err := clientcmd.BuildConfigFromFlags("", *kubeconfig)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	next := controller(kubernetes.NewForConfigOrDie(config), *value)
	for ; ; time.Sleep(time.Second) {
		if err := next(context.Background()); err != nil {
			fmt.Fprintln(os.Stderr, time.Now().Format(time.RFC3339), err)
		}
	}
}
