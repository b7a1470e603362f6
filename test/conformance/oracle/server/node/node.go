package main

import (
	"context"
	"path/filepath"
	"sync"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	kubecontainer "k8s.io/kubernetes/pkg/kubelet/container"
)

const syncPeriod = 50 * time.Millisecond

// node tracks the state of every Pod that is bound to it.
type node struct {
	name       string
	podsFolder string
	client     kubernetes.Interface
	kubelet    *listener
	runtime    *runtime

	// Guards the pods and their containers.
	mu sync.Mutex
	// The key is the kubelet's full pod name, NAME_NAMESPACE.
	pods map[string]*pod
}

func newNode(name string, client kubernetes.Interface) *node {
	return &node{name: name, podsFolder: must(filepath.Abs("pods")), client: client, runtime: &runtime{}}
}

// run syncs until ctx ends, and then kills all containers.
func (n *node) run(ctx context.Context) {
	selector := fields.OneTermEqualSelector("spec.nodeName", n.name)
	source := cache.NewListWatchFromClient(n.client.CoreV1().RESTClient(), "pods", v1.NamespaceAll, selector)
	informer := cache.NewSharedInformer(source, &v1.Pod{}, 0)
	go informer.RunWithContext(ctx)
	// Report statuses in a separate loop, so that containers still restart while the API server is down.
	go n.repeatWhileKubeletRuns(ctx, func() { n.reportPods(ctx) })
	n.repeatWhileKubeletRuns(ctx, func() { n.sync(informer.GetStore().List()) })
	n.sync(nil)
}

func (n *node) repeatWhileKubeletRuns(ctx context.Context, step func()) {
	wait.Until(func() {
		if n.kubelet.isRunning() {
			step()
		}
	}, syncPeriod, ctx.Done())
}

func (n *node) sync(bound []any) {
	n.mu.Lock()
	defer n.mu.Unlock()
	pods := map[string]*pod{}
	for _, item := range bound {
		object := item.(*v1.Pod)
		fullName := kubecontainer.GetPodFullName(object)
		p := n.pods[fullName]
		if p == nil || p.object.UID != object.UID {
			p = newPod(object, filepath.Join(n.podsFolder, string(object.UID)))
		}
		p.object = object
		p.sync(n.runtime)
		pods[fullName] = p
	}
	for fullName, p := range n.pods {
		if pods[fullName] != p {
			p.kill()
		}
	}
	n.pods = pods
}

// snapshot returns a Pod with the kubelet's own view of its status.
func (n *node) snapshot(fullName string) (*v1.Pod, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	p, found := n.pods[fullName]
	if !found {
		return nil, false
	}
	return &v1.Pod{ObjectMeta: p.object.ObjectMeta, Spec: p.object.Spec, Status: p.status}, true
}

func (n *node) runningProcess(fullName, container string) *process {
	n.mu.Lock()
	defer n.mu.Unlock()
	if p, found := n.pods[fullName]; found {
		for _, c := range p.containers {
			if c.spec.Name == container && c.process != nil && c.process.isRunning() {
				return c.process
			}
		}
	}
	return nil
}
