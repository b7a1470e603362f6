package main

import (
	"time"

	v1 "k8s.io/api/core/v1"
)

const (
	// After an exit, a container is terminated until backOffAfter, and in CrashLoopBackOff until restartAfter.
	backOffAfter = 250 * time.Millisecond
	restartAfter = time.Second
	// The prefix of the annotation that keeps a container waiting. The suffix is its name, and the value is the reason.
	waitingAnnotation = "waiting.freshread.dev/"
)

type role int

const (
	mainContainer role = iota
	initContainer
	sidecar
)

// container tracks the runs of one container, and derives its status.
type container struct {
	spec   *v1.Container
	role   role
	policy v1.RestartPolicy
	// The latest run, or nil before the first.
	process *process
	// When the kubelet noticed that the latest run had exited. Zero until then.
	exitSeen     time.Time
	previous     *v1.ContainerStateTerminated
	restartCount int32
	// Why the first run has not started. Empty while earlier init containers run.
	heldBy     string
	isStopping bool
}

func (c *container) isRunning() bool { return c.process != nil && c.exitSeen.IsZero() }
func (c *container) hasExited() bool { return !c.exitSeen.IsZero() }
func (c *container) succeeded() bool { return c.hasExited() && c.process.result.ExitCode == 0 }

// isFinished reports whether the container has exited and will not restart.
func (c *container) isFinished() bool {
	return c.hasExited() &&
		(c.isStopping || c.policy == v1.RestartPolicyNever || c.policy == v1.RestartPolicyOnFailure && c.succeeded())
}

// blocksNext reports whether the pod's later containers must wait for this one.
func (c *container) blocksNext() bool {
	return c.role == initContainer && !c.succeeded() || c.role == sidecar && c.process == nil
}

func (c *container) observe() {
	if c.isRunning() && !c.process.isRunning() {
		c.exitSeen = time.Now()
	}
}

func (c *container) startIfDue(p *pod, r *runtime) {
	if c.process == nil {
		c.heldBy = p.object.Annotations[waitingAnnotation+c.spec.Name]
		if c.heldBy == "" && len(c.spec.Command)+len(c.spec.Args) == 0 {
			c.heldBy = "ImagePullBackOff"
		}
		if c.heldBy != "" {
			return
		}
	} else {
		if c.isRunning() || c.isFinished() || time.Since(c.exitSeen) < restartAfter {
			return
		}
		c.previous, c.exitSeen = c.process.result, time.Time{}
		c.restartCount++
	}
	c.process = startProcess(c.spec, p.object.Name, p.folder)
	r.processes.Store(c.process.id, c.process)
	c.observe()
}

func (c *container) stop(grace time.Duration) {
	if !c.isStopping && c.process != nil {
		c.process.terminate(grace)
	}
	c.isStopping = true
}

func (c *container) status() v1.ContainerStatus {
	status := v1.ContainerStatus{
		Name:                 c.spec.Name,
		Image:                c.spec.Image,
		RestartCount:         c.restartCount,
		Started:              new(c.isRunning()),
		Ready:                c.isRunning(),
		LastTerminationState: v1.ContainerState{Terminated: c.previous},
	}
	if c.role == initContainer {
		status.Ready = c.succeeded()
	}
	if c.process != nil {
		status.ContainerID = c.process.containerID()
	}
	switch {
	case c.heldBy != "" && c.isStopping:
		status.State.Terminated = &v1.ContainerStateTerminated{Reason: "ContainerStatusUnknown", ExitCode: 137}
	case c.heldBy != "":
		status.State.Waiting = &v1.ContainerStateWaiting{Reason: c.heldBy}
	case c.process == nil:
		status.State.Waiting = &v1.ContainerStateWaiting{Reason: "PodInitializing"}
	case c.isRunning():
		status.State.Running = &v1.ContainerStateRunning{StartedAt: c.process.startedAt}
	case c.isFinished() || time.Since(c.exitSeen) < backOffAfter:
		status.State.Terminated = c.process.result
	default:
		status.State.Waiting = &v1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
		status.LastTerminationState.Terminated = c.process.result
	}
	return status
}
