package main

import (
	"context"
	"log"
	"maps"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	podutil "k8s.io/kubernetes/pkg/api/v1/pod"
	"k8s.io/kubernetes/pkg/features"
)

type statusUpdate struct {
	status v1.PodStatus
	at     time.Time
}

func (n *node) register(ctx context.Context, port int, webSockets bool) error {
	object := &v1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: n.name, Labels: map[string]string{v1.LabelHostname: n.name}},
		Status: v1.NodeStatus{
			Addresses:       []v1.NodeAddress{{Type: v1.NodeInternalIP, Address: loopback}},
			DaemonEndpoints: v1.NodeDaemonEndpoints{KubeletEndpoint: v1.DaemonEndpoint{Port: int32(port)}},
			Conditions:      []v1.NodeCondition{{Type: v1.NodeReady, Status: v1.ConditionTrue, LastHeartbeatTime: metav1.Now()}},
			Capacity: v1.ResourceList{
				v1.ResourceCPU:    resource.MustParse("64"),
				v1.ResourceMemory: resource.MustParse("256Gi"),
				v1.ResourcePods:   resource.MustParse("250"),
			},
		},
	}
	if webSockets {
		object.Status.DeclaredFeatures = []string{string(features.ExtendWebSocketsToKubelet)}
	}
	_, err := n.client.CoreV1().Nodes().Create(ctx, object, metav1.CreateOptions{})
	return err
}

// reportPods sends pod statuses to the API server. The next call retries any failed write.
func (n *node) reportPods(ctx context.Context) {
	n.mu.Lock()
	pods := maps.Clone(n.pods)
	n.mu.Unlock()
	for fullName, p := range pods {
		if err := n.reportPod(ctx, p); err != nil {
			log.Printf("Cannot report pod %s: %v", fullName, err)
		}
	}
}

// reportPod sends the newest status that is due, or completes a graceful deletion.
func (n *node) reportPod(ctx context.Context, p *pod) error {
	n.mu.Lock()
	object, unsent := p.object, p.unsent
	n.mu.Unlock()
	api := n.client.CoreV1().Pods(object.Namespace)

	if grace := object.DeletionGracePeriodSeconds; grace != nil && *grace > 0 && podutil.IsPodTerminal(object) {
		options := metav1.NewPreconditionDeleteOptions(string(object.UID))
		options.GracePeriodSeconds = new(int64(0))
		return api.Delete(ctx, object.Name, *options)
	}
	due := 0
	for due < len(unsent) && time.Since(unsent[due].at).Milliseconds() >= faults.Load().StatusDelayMs {
		due++
	}
	if due == 0 {
		return nil
	}
	// Read the Pod from the API server, because the informer can be stale for many seconds after a server restart.
	latest, err := api.Get(ctx, object.Name, metav1.GetOptions{})
	if err != nil || latest.UID != object.UID {
		return err
	}
	mergeStatus(&latest.Status, unsent[due-1].status)
	if _, err := api.UpdateStatus(ctx, latest, metav1.UpdateOptions{}); err != nil {
		return err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	p.unsent = p.unsent[due:]
	return nil
}

// mergeStatus keeps the fields and conditions of other writers, such as DisruptionTarget.
func mergeStatus(target *v1.PodStatus, own v1.PodStatus) {
	target.Phase, target.StartTime = own.Phase, own.StartTime
	target.InitContainerStatuses, target.ContainerStatuses = own.InitContainerStatuses, own.ContainerStatuses
	for _, condition := range own.Conditions {
		podutil.UpdatePodCondition(target, &condition)
	}
}
