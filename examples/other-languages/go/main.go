package main

import (
	"context"
	"fmt"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

func main() {
	ctx := context.Background()
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, nil).ClientConfig()
	must(err)
	client := kubernetes.NewForConfigOrDie(config)
	control := func(operation string) {
		must(client.RESTClient().Post().AbsPath("/_freshread/" + operation).Do(ctx).Error())
	}
	maps := client.CoreV1().ConfigMaps("default")
	has := func(options meta.ListOptions) bool {
		options.FieldSelector = "metadata.name=settings"
		list, err := maps.List(ctx, options)
		must(err)
		return len(list.Items) == 1
	}

	control("freeze")
	_, err = maps.Create(ctx, &core.ConfigMap{Name: "settings"}, meta.CreateOptions{})
	must(err)
	expect(!has(meta.ListOptions{ResourceVersion: "0"}), "the cache has it though it stands still")
	_, err = maps.Get(ctx, "settings", meta.GetOptions{})
	must(err)
	control("thaw")
	expect(has(meta.ListOptions{}), "a consistent list has it")
	fmt.Println("Go: ok")
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func expect(ok bool, what string) {
	if !ok {
		panic("check failed: " + what)
	}
}
