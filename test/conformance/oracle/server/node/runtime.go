package main

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"sync"

	criapis "k8s.io/cri-api/pkg/apis"
	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
	"k8s.io/cri-streaming/pkg/streaming"
	"k8s.io/cri-streaming/pkg/streaming/remotecommand"
)

var errNoTerminal = errors.New("the stand-in node does not support tty")

// runtime replaces containerd. Upstream's code uses it to reach a container's process by ID.
type runtime struct {
	// Entries are never removed, so every ID that the node has issued is valid.
	processes sync.Map
}

func (r *runtime) process(id string) *process {
	p, _ := r.processes.Load(id)
	return p.(*process)
}

// serveStreams starts the server that the kubelet forwards exec and attach to.
// Each request needs a single-use token, which only the kubelet receives.
func (r *runtime) serveStreams() streaming.Server {
	socket := must(net.Listen("tcp", loopback+":0"))
	config := streaming.DefaultConfig
	config.Addr = socket.Addr().String()
	server := must(streaming.NewServer(config, r))
	go http.Serve(socket, server)
	return server
}

func (r *runtime) Exec(_ context.Context, id string, command []string, stdin io.Reader, stdout, stderr io.WriteCloser, tty bool, _ <-chan remotecommand.TerminalSize) error {
	if tty {
		return errNoTerminal
	}
	return r.process(id).exec(command, stdin, stdout, stderr)
}

func (r *runtime) Attach(_ context.Context, id string, stdin io.Reader, stdout, stderr io.WriteCloser, tty bool, _ <-chan remotecommand.TerminalSize) error {
	if tty {
		return errNoTerminal
	}
	r.process(id).attach(stdin, stdout, stderr)
	return nil
}

func (r *runtime) PortForward(context.Context, string, int32, io.ReadWriteCloser) error {
	return errors.ErrUnsupported
}

// runtimeService implements the one CRI call that upstream's log reader uses.
type runtimeService struct {
	criapis.RuntimeService
	runtime *runtime
}

func (s runtimeService) ContainerStatus(_ context.Context, id string, _ bool) (*cri.ContainerStatusResponse, error) {
	state := cri.ContainerState_CONTAINER_EXITED
	if s.runtime.process(id).isRunning() {
		state = cri.ContainerState_CONTAINER_RUNNING
	}
	return &cri.ContainerStatusResponse{Status: &cri.ContainerStatus{State: state}}, nil
}
