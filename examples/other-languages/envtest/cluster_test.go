package cluster

import (
	"testing"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// A test as kubebuilder makes it. USE_EXISTING_CLUSTER=true has it take the cluster of KUBECONFIG instead of starting one.
func TestStaleCache(t *testing.T) {
	environment := &envtest.Environment{CRDDirectoryPaths: []string{"../../controller"}, ErrorIfCRDPathMissing: true}
	config, err := environment.Start()
	must(t, err)
	defer environment.Stop()
	cluster, err := client.New(config, client.Options{})
	must(t, err)
	control := controlOf(t, config)
	has := func(options ...client.ListOption) bool {
		maps := &core.ConfigMapList{}
		must(t, cluster.List(t.Context(), maps, append(options, client.InNamespace("default"))...))
		for _, item := range maps.Items {
			if item.Name == "settings" {
				return true
			}
		}
		return false
	}

	control("freeze")
	must(t, cluster.Create(t.Context(), &core.ConfigMap{Name: "settings", Namespace: "default"}))
	if has(&client.ListOptions{Raw: &meta.ListOptions{ResourceVersion: "0"}}) {
		t.Error("the cache has it though it stands still")
	}
	control("thaw")
	if !has() {
		t.Error("a consistent list does not have it")
	}
}

// What freezes the cache, and lets it go. Only FreshRead has these paths.
func controlOf(t *testing.T, config *rest.Config) func(string) {
	http, err := rest.HTTPClientFor(config)
	must(t, err)
	return func(operation string) {
		response, err := http.Post(config.Host+"/_freshread/"+operation, "", nil)
		must(t, err)
		response.Body.Close()
		if response.StatusCode >= 300 {
			t.Fatalf("%s returned %s: this test needs a FreshRead server", operation, response.Status)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
