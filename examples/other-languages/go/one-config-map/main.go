// Sees to it that there is one ConfigMap with a label. Told to `check`, it fails when there is not.
package main

import (
	"context"
	"log"
	"os"
	"strings"

	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

func main() {
	ctx, mode := context.Background(), strings.Join(os.Args[1:], " ")
	if mode != "naive" && mode != "careful" && mode != "check" {
		log.Fatalf("Expected naive, careful or check, got %q", mode)
	}
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	must(err)
	maps := kubernetes.NewForConfigOrDie(config).CoreV1().ConfigMaps("default")
	found := func(resourceVersion string) int {
		list, err := maps.List(ctx, meta.ListOptions{LabelSelector: "app=web", ResourceVersion: resourceVersion})
		must(err)
		return len(list.Items)
	}

	if mode == "check" {
		if found("") != 1 {
			os.Exit(1)
		}
		return
	}
	// From the cache, as informers read: it may have missed what this program wrote the last time.
	if found("0") > 0 {
		return
	}
	object := &core.ConfigMap{Name: "web", Labels: map[string]string{"app": "web"}}
	if mode == "naive" {
		object.Name, object.GenerateName = "", "web-"
	}
	if _, err = maps.Create(ctx, object, meta.CreateOptions{}); !errors.IsAlreadyExists(err) {
		must(err)
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
