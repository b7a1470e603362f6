// The operator of ../operator.ts, written with controller-runtime. Keep the two equivalent.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

var (
	concurrency = flag.Int("concurrency", 1, "the number of concurrent reconciles")
	consistent  = flag.Bool("consistent", false, "make cached reads wait for the client's own writes")
	indexed     = flag.Bool("indexed", false, "find children by their owner, and create them with generateName")
)

const ownerIndex = "owner"

type reconciler struct {
	client.Client
}

func (r reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	var website Website
	if err := r.Get(ctx, request.NamespacedName, &website); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}

	exists, err := r.hasChild(ctx, &website)
	if err == nil && !exists {
		err = r.createChild(ctx, &website)
	}
	if err != nil {
		return ctrl.Result{}, err
	}

	hasChanged := meta.SetStatusCondition(&website.Status.Conditions, metav1.Condition{
		Type:               "Ready",
		Status:             metav1.ConditionTrue,
		Reason:             "Configured",
		Message:            "The ConfigMap exists",
		ObservedGeneration: website.Generation,
	})
	if !hasChanged {
		return ctrl.Result{}, nil
	}
	return ctrl.Result{}, r.Status().Update(ctx, &website)
}

func (r reconciler) hasChild(ctx context.Context, website *Website) (bool, error) {
	if *indexed {
		var children corev1.ConfigMapList
		owner := client.MatchingFields{ownerIndex: string(website.UID)}
		err := r.List(ctx, &children, client.InNamespace(website.Namespace), owner)
		return len(children.Items) > 0, err
	}
	err := r.Get(ctx, client.ObjectKeyFromObject(website), &corev1.ConfigMap{})
	return err == nil, client.IgnoreNotFound(err)
}

func controllerUIDs(object client.Object) []string {
	if owner := metav1.GetControllerOf(object); owner != nil {
		return []string{string(owner.UID)}
	}
	return nil
}

func (r reconciler) createChild(ctx context.Context, website *Website) error {
	child := &corev1.ConfigMap{
		Name:      website.Name,
		Namespace: website.Namespace,
		Data:      map[string]string{"image": website.Spec.Image},
	}
	if *indexed {
		child.Name, child.GenerateName = "", website.Name+"-"
	}
	if err := ctrl.SetControllerReference(website, child, r.Scheme()); err != nil {
		return err
	}
	return r.Create(ctx, child)
}

func run() error {
	scheme := runtime.NewScheme()
	types := runtime.NewSchemeBuilder(corev1.AddToScheme, addWebsites)
	if err := types.AddToScheme(scheme); err != nil {
		return err
	}
	// GetConfigOrDie turns off the client-side rate limit.
	manager, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{
		Scheme:                  scheme,
		Client:                  client.Options{Cache: &client.CacheOptions{EnableReadYourWritesConsistency: consistent}},
		LeaderElection:          true,
		LeaderElectionID:        "benchmark",
		LeaderElectionNamespace: "default",
		Metrics:                 metricsserver.Options{BindAddress: "127.0.0.1:0"},
		HealthProbeBindAddress:  "127.0.0.1:0",
	})
	if err != nil {
		return err
	}
	if *indexed {
		err = manager.GetFieldIndexer().IndexField(context.Background(), &corev1.ConfigMap{}, ownerIndex, controllerUIDs)
		if err != nil {
			return err
		}
	}
	err = ctrl.NewControllerManagedBy(manager).
		For(&Website{}).
		Owns(&corev1.ConfigMap{}).
		WithOptions(controller.Options{MaxConcurrentReconciles: *concurrency}).
		Complete(reconciler{manager.GetClient()})
	if err != nil {
		return err
	}
	return manager.Start(ctrl.SetupSignalHandler())
}

func main() {
	flag.Parse()
	ctrl.SetLogger(zap.New())
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
