package main

import (
	"context"
	"errors"
	"net"
	"os"
	"slices"

	"github.com/cert-manager/cert-manager/internal/apis/config/controller/v1alpha1"
	config "github.com/cert-manager/cert-manager/pkg/apis/config/controller/v1alpha1"
	"github.com/cert-manager/cert-manager/pkg/controller"
	"github.com/cert-manager/cert-manager/pkg/healthz"
	// What issuers may be.
	_ "github.com/cert-manager/cert-manager/pkg/issuer/acme"
	"github.com/cert-manager/cert-manager/pkg/issuer/acme/dns/util"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/ca"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/selfsigned"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/vault"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/venafi"
	logf "github.com/cert-manager/cert-manager/pkg/logs"
	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

// issueCertificates runs the controllers, once this replica leads.
func issueCertificates(ctx context.Context, args []string) error {
	settings := &config.ControllerConfiguration{}
	v1alpha1.SetObjectDefaults_ControllerConfiguration(settings)
	flags := pflag.NewFlagSet("controller", pflag.ContinueOnError)
	flags.Int("v", 0, "ignored")
	flags.StringVar(&settings.ClusterResourceNamespace, "cluster-resource-namespace", "", "namespace of the Secrets of ClusterIssuers")
	flags.StringVar(&settings.LeaderElectionConfig.Namespace, "leader-election-namespace", "kube-system", "namespace of the leader election")
	flags.StringVar(&settings.ACMEHTTP01Config.SolverImage, "acme-http01-solver-image", "", "image of the HTTP-01 solver")
	flags.Int32Var(settings.MaxConcurrentChallenges, "max-concurrent-challenges", *settings.MaxConcurrentChallenges, "maximum of concurrent ACME challenges")
	flags.BoolVar(settings.GatewayAPIConfig.Enabled, "enable-gateway-api", false, "solve HTTP-01 challenges through Gateways")
	flags.StringSliceVar(&settings.ACMEDNS01Config.RecursiveNameservers, "dns01-recursive-nameservers", util.RecursiveNameservers, "DNS servers for DNS-01 checks")
	flags.BoolVar(settings.ACMEDNS01Config.RecursiveNameserversOnly, "dns01-recursive-nameservers-only", false, "query only those DNS servers")
	if err := flags.Parse(args); err != nil {
		return err
	}
	factory, err := controller.NewContextFactory(ctx, contextOptions(settings))
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", settings.HealthzListenAddress)
	if err != nil {
		return err
	}
	health := healthz.NewServer(settings.LeaderElectionConfig.HealthzTimeout.Duration.Duration)
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return health.Start(ctx, listener) })
	group.Go(func() error {
		return lead(ctx, factory, settings.LeaderElectionConfig, health.LeaderHealthzAdaptor, func(ctx context.Context) {
			group.Go(func() error { return runControllers(ctx, factory, settings) })
		})
	})
	return group.Wait()
}

func contextOptions(settings *config.ControllerConfiguration) controller.ContextOptions {
	http, dns := settings.ACMEHTTP01Config, settings.ACMEDNS01Config
	return controller.ContextOptions{
		KubernetesAPIQPS:   *settings.KubernetesAPIQPS,
		KubernetesAPIBurst: int(*settings.KubernetesAPIBurst),
		ACMEOptions: controller.ACMEOptions{
			HTTP01SolverImage:                 http.SolverImage,
			HTTP01SolverResourceRequestCPU:    resource.MustParse(http.SolverResourceRequestCPU),
			HTTP01SolverResourceRequestMemory: resource.MustParse(http.SolverResourceRequestMemory),
			HTTP01SolverResourceLimitsCPU:     resource.MustParse(http.SolverResourceLimitsCPU),
			HTTP01SolverResourceLimitsMemory:  resource.MustParse(http.SolverResourceLimitsMemory),
			ACMEHTTP01SolverRunAsNonRoot:      *http.SolverRunAsNonRoot,
			DNS01Nameservers:                  dns.RecursiveNameservers,
			DNS01CheckAuthoritative:           !*dns.RecursiveNameserversOnly,
			DNS01CheckRetryPeriod:             dns.CheckRetryPeriod.Duration.Duration,
		},
		SchedulerOptions: controller.SchedulerOptions{MaxConcurrentChallenges: int(*settings.MaxConcurrentChallenges)},
		IssuerOptions: controller.IssuerOptions{
			ClusterResourceNamespace:        settings.ClusterResourceNamespace,
			ClusterIssuerAmbientCredentials: *settings.ClusterIssuerAmbientCredentials,
			IssuerAmbientCredentials:        *settings.IssuerAmbientCredentials,
		},
		IngressShimOptions: controller.IngressShimOptions{
			DefaultIssuerKind:                 settings.IngressShimConfig.DefaultIssuerKind,
			DefaultIssuerGroup:                settings.IngressShimConfig.DefaultIssuerGroup,
			DefaultAutoCertificateAnnotations: settings.IngressShimConfig.DefaultAutoCertificateAnnotations,
			GatewayAPIExtraProtocols:          sets.New[string](),
		},
		CertificateOptions: controller.CertificateOptions{
			CopiedAnnotationPrefixes:                 settings.CopiedAnnotationPrefixes,
			CertificateRequestMinimumBackoffDuration: settings.CertificateRequestMinimumBackoffDuration.Duration.Duration,
			CertificateRequestMaximumBackoffDuration: settings.CertificateRequestMaximumBackoffDuration.Duration.Duration,
		},
		ConfigOptions: controller.ConfigOptions{EnableGatewayAPI: *settings.GatewayAPIConfig.Enabled},
	}
}

// lead calls begin once, when this replica leads, and returns when it does no longer.
func lead(ctx context.Context, factory *controller.ContextFactory, election config.LeaderElectionConfig, watch *leaderelection.HealthzAdaptor, begin func(context.Context)) error {
	own, err := factory.Build("leader-election")
	if err != nil {
		return err
	}
	name, err := os.Hostname()
	if err != nil {
		return err
	}
	lock, err := resourcelock.New(
		resourcelock.LeasesResourceLock, election.Namespace, "cert-manager-controller",
		own.Client.CoreV1(), own.Client.CoordinationV1(),
		resourcelock.ResourceLockConfig{Identity: name, EventRecorder: own.Recorder},
	)
	if err != nil {
		return err
	}
	leaderelection.RunOrDie(ctx, leaderelection.LeaderElectionConfig{
		Lock:            lock,
		ReleaseOnCancel: true,
		LeaseDuration:   election.LeaseDuration.Duration.Duration,
		RenewDeadline:   election.RenewDeadline.Duration.Duration,
		RetryPeriod:     election.RetryPeriod.Duration.Duration,
		WatchDog:        watch,
		Callbacks:       leaderelection.LeaderCallbacks{OnStartedLeading: begin, OnStoppedLeading: func() {}},
	})
	if ctx.Err() != nil {
		return nil
	}
	return errors.New("lost the leader election")
}

func runControllers(ctx context.Context, factory *controller.ContextFactory, settings *config.ControllerConfiguration) error {
	shared, err := factory.Build()
	if err != nil {
		return err
	}
	group, ctx := errgroup.WithContext(ctx)
	for name, construct := range controller.Known() {
		if !slices.Contains(v1alpha1.DefaultEnabledControllers, name) {
			continue
		}
		loop, err := construct(factory)
		if err != nil {
			return err
		}
		logf.FromContext(ctx).Info("starting", "controller", name)
		group.Go(func() error { return loop.Run(int(*settings.NumberOfConcurrentWorkers), ctx) })
	}
	shared.SharedInformerFactory.Start(ctx.Done())
	shared.KubeSharedInformerFactory.Start(ctx.Done())
	shared.HTTP01ResourceMetadataInformersFactory.Start(ctx.Done())
	if *settings.GatewayAPIConfig.Enabled {
		shared.GWShared.Start(ctx.Done())
	}
	return group.Wait()
}
