// node stands in for a kubelet and its container runtime. The kubelet's HTTP
// server, the log reader and the streaming server are upstream's. Containers are
// local processes, without images or isolation.
//
//	kube-apiserver -> listener.go -> upstream's kubelet server -> host.go
//	host.go -> upstream's log reader -> the files that logfile.go writes
//	host.go -> upstream's streaming server -> runtime.go -> process.go
//
// node.go syncs pods (pod.go, container.go), report.go writes to the API server,
// and control.go injects faults. All files are relative to the working directory.
package main

import (
	"context"
	"flag"
	"log"
	"os/signal"
	"syscall"

	"k8s.io/apiserver/pkg/util/feature"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/kubernetes/pkg/features"
)

const loopback = "127.0.0.1"

func main() {
	name := flag.String("name", "", "the Node's name")
	port := flag.Int("port", 0, "the kubelet's port on loopback")
	kubeconfig := flag.String("kubeconfig", "", "the API server to register with")
	clientCert := flag.String("client-cert", "", "the only client certificate to accept")
	webSockets := flag.Bool("websockets", true, "translate WebSockets on the node, as from 1.36")
	flag.Parse()

	ctx, cancel := signal.NotifyContext(context.Background(), syscall.SIGTERM, syscall.SIGINT)
	defer cancel()
	check(feature.DefaultMutableFeatureGate.SetFromMap(map[string]bool{
		string(features.ExtendWebSocketsToKubelet): *webSockets,
	}))
	config := must(clientcmd.BuildConfigFromFlags("", *kubeconfig))
	config.QPS = -1

	n := newNode(*name, must(kubernetes.NewForConfig(config)))
	n.kubelet = newListener(*port, *clientCert, newKubeletHandler(ctx, n))
	check(n.kubelet.start())
	check(n.register(ctx, *port, *webSockets))
	serveControls(n)
	n.run(ctx)
}

// check and must are for startup only: exiting later would orphan the containers.
func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
