package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"syscall"
	"time"
	_ "unsafe" // for go:linkname

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
	"k8s.io/cri-client/pkg/logs"
	"k8s.io/cri-streaming/pkg/streaming"
	"k8s.io/cri-streaming/pkg/streaming/remotecommand"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/kubelet"
	"k8s.io/kubernetes/pkg/kubelet/apis/config"
	kubecontainer "k8s.io/kubernetes/pkg/kubelet/container"
	"k8s.io/kubernetes/pkg/kubelet/server"
)

// validateContainerLogStatus is upstream's private method that selects the log to read, or returns an error.
// It ignores its receiver. The compiler cannot check this signature.
//
//go:linkname validateContainerLogStatus k8s.io/kubernetes/pkg/kubelet.(*Kubelet).validateContainerLogStatus
func validateContainerLogStatus(_ *kubelet.Kubelet, _ klog.Logger, pod string, _ *v1.PodStatus, container string, previous bool) (kubecontainer.ContainerID, error)

// host implements the methods that upstream's server calls for logs, exec and attach.
type host struct {
	server.HostInterface
	node    *node
	streams streaming.Server
}

func newKubeletHandler(ctx context.Context, n *node) http.Handler {
	h := &host{node: n, streams: n.runtime.serveStreams()}
	upstream := server.NewServer(ctx, h, nil, nil, nil, nil, &config.KubeletConfiguration{EnableDebuggingHandlers: true})
	routes := http.NewServeMux()
	for _, prefix := range []string{"/containerLogs/", "/exec/", "/attach/"} {
		routes.Handle(prefix, &upstream)
	}
	return routes
}

func (h *host) GetPodByName(namespace, name string) (*v1.Pod, bool) {
	return h.node.snapshot(kubecontainer.BuildPodFullName(name, namespace))
}

func (h *host) GetKubeletContainerLogs(ctx context.Context, fullName, container string, query *v1.PodLogOptions, stdout, stderr io.Writer) error {
	pod, found := h.node.snapshot(fullName)
	if !found {
		return fmt.Errorf("pod %s was removed", fullName)
	}
	id, err := validateContainerLogStatus(nil, klog.Background(), pod.Name, &pod.Status, container, query.Previous)
	if err != nil {
		return err
	}
	// Sends the 200 header, so any later error becomes part of the body.
	stdout.Write(nil)

	watcherFails := query.Follow && faults.Load().FailLogWatchers
	options := &logs.LogOptions{
		Follow:     query.Follow && !watcherFails,
		Timestamp:  query.Timestamps,
		TailLines:  query.TailLines,
		LimitBytes: query.LimitBytes,
	}
	if query.SinceTime != nil {
		options.Since = query.SinceTime.Time
	} else if query.SinceSeconds != nil {
		options.Since = nodeTime().Add(time.Duration(-*query.SinceSeconds) * time.Second)
	}
	err = logs.ReadLogs(ctx, logPath(id.ID), id.ID, options, runtimeService{runtime: h.node.runtime}, stdout, stderr)
	if err == nil && watcherFails {
		// Fail only after the existing lines, because upstream creates its file watcher when it reaches the end of the log,
		// even for a terminated container.
		return fmt.Errorf("failed to create fsnotify watcher: %w", syscall.EMFILE)
	}
	return err
}

func (h *host) GetExec(_ context.Context, fullName string, _ types.UID, container string, command []string, o remotecommand.Options) (*url.URL, error) {
	p := h.node.runningProcess(fullName, container)
	if p == nil {
		return nil, fmt.Errorf("container not found (%q)", container)
	}
	return streamURL(h.streams.GetExec(&cri.ExecRequest{
		ContainerId: p.id, Cmd: command, Stdin: o.Stdin, Stdout: o.Stdout, Stderr: o.Stderr, Tty: o.TTY,
	}))
}

func (h *host) GetAttach(_ context.Context, fullName string, _ types.UID, container string, o remotecommand.Options) (*url.URL, error) {
	p := h.node.runningProcess(fullName, container)
	if p == nil {
		return nil, fmt.Errorf("container %s not found in pod %s", container, fullName)
	}
	return streamURL(h.streams.GetAttach(&cri.AttachRequest{
		ContainerId: p.id, Stdin: o.Stdin, Stdout: o.Stdout, Stderr: o.Stderr, Tty: p.spec.TTY,
	}))
}

func streamURL(response interface{ GetUrl() string }, err error) (*url.URL, error) {
	if err != nil {
		return nil, err
	}
	return url.Parse(response.GetUrl())
}
