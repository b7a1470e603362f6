package main

import (
	"cmp"
	"slices"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	podutil "k8s.io/kubernetes/pkg/api/v1/pod"
	kubeletstatus "k8s.io/kubernetes/pkg/kubelet/status"
)

// pod starts and stops a Pod's containers in order, and derives its status.
type pod struct {
	object *v1.Pod
	// The working directory of all its containers.
	folder string
	// All containers, in the order in which they start.
	containers []*container
	// The kubelet's own view, which can be ahead of the API server's.
	status v1.PodStatus
	unsent []statusUpdate
}

func newPod(object *v1.Pod, folder string) *pod {
	p := &pod{object: object, folder: folder}
	p.status.StartTime = new(metav1.NewTime(nodeTime()))
	for _, spec := range object.Spec.InitContainers {
		c := &container{spec: &spec, role: initContainer, policy: object.Spec.RestartPolicy}
		if podutil.IsRestartableInitContainer(&spec) {
			c.role, c.policy = sidecar, v1.RestartPolicyAlways
		} else if c.policy == v1.RestartPolicyAlways {
			c.policy = v1.RestartPolicyOnFailure
		}
		p.containers = append(p.containers, c)
	}
	for _, spec := range object.Spec.Containers {
		p.containers = append(p.containers, &container{spec: &spec, role: mainContainer, policy: object.Spec.RestartPolicy})
	}
	return p
}

func (p *pod) sync(r *runtime) {
	for _, c := range p.containers {
		c.observe()
	}
	if p.isEnding() {
		p.stopContainers()
	} else {
		p.startContainers(r)
	}
	if status := p.currentStatus(); !equality.Semantic.DeepEqual(status, p.status) {
		p.status = status
		p.unsent = append(p.unsent, statusUpdate{status, time.Now()})
	}
}

func (p *pod) has(matches func(*container) bool) bool {
	return slices.ContainsFunc(p.containers, matches)
}

func (p *pod) isEnding() bool {
	initFailed := p.has(func(c *container) bool { return c.role == initContainer && c.isFinished() && !c.succeeded() })
	hasWork := p.has(func(c *container) bool { return c.role == mainContainer && !c.isFinished() })
	return p.object.DeletionTimestamp != nil || initFailed || !hasWork
}

func (p *pod) startContainers(r *runtime) {
	for _, c := range p.containers {
		c.startIfDue(p, r)
		if c.blocksNext() {
			return
		}
	}
}

// stopContainers stops the sidecars last.
func (p *pod) stopContainers() {
	seconds := *cmp.Or(p.object.DeletionGracePeriodSeconds, p.object.Spec.TerminationGracePeriodSeconds)
	needsSidecars := p.has(func(c *container) bool { return c.role != sidecar && c.isRunning() })
	for _, c := range p.containers {
		if c.role != sidecar || !needsSidecars {
			c.stop(time.Duration(seconds) * time.Second)
		}
	}
}

func (p *pod) kill() {
	for _, c := range p.containers {
		if c.process != nil {
			c.process.kill()
		}
	}
}

func (p *pod) phase() v1.PodPhase {
	hasEnded := p.isEnding() && !p.has((*container).isRunning)
	switch {
	case hasEnded && p.has(func(c *container) bool { return c.role == mainContainer && !c.succeeded() }):
		return v1.PodFailed
	case hasEnded:
		return v1.PodSucceeded
	case p.has(func(c *container) bool { return c.process == nil }):
		return v1.PodPending
	default:
		return v1.PodRunning
	}
}

func (p *pod) currentStatus() v1.PodStatus {
	status := v1.PodStatus{Phase: p.phase(), StartTime: p.status.StartTime}
	var all []v1.ContainerStatus
	for _, c := range p.containers {
		all = append(all, c.status())
	}
	initCount := len(p.object.Spec.InitContainers)
	status.InitContainerStatuses, status.ContainerStatuses = all[:initCount], all[initCount:]
	status.Conditions = []v1.PodCondition{
		kubeletstatus.GeneratePodInitializedCondition(p.object, &p.status, all, status.Phase),
		kubeletstatus.GeneratePodReadyCondition(p.object, &p.status, p.object.Status.Conditions, all, status.Phase),
		kubeletstatus.GenerateContainersReadyCondition(p.object, &p.status, all, status.Phase),
		{Type: v1.PodScheduled, Status: v1.ConditionTrue},
	}
	return status
}
