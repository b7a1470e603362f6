package main

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	kubecontainer "k8s.io/kubernetes/pkg/kubelet/container"
)

// nodeFaults is NodeFaults of stand-in-node.ts, which documents the fields.
type nodeFaults struct {
	ClockOffsetMs   int64
	StatusDelayMs   int64
	FailLogWatchers bool
}

var faults atomic.Pointer[nodeFaults]

func init() { faults.Store(&nodeFaults{}) }

func nodeTime() time.Time {
	return time.Now().Add(time.Duration(faults.Load().ClockOffsetMs) * time.Millisecond)
}

// serveControls listens on a Unix socket, which stays open while the kubelet is dead.
func serveControls(n *node) {
	routes := http.NewServeMux()
	handle := func(path string, action func(*http.Request) error) {
		routes.HandleFunc("POST "+path, func(w http.ResponseWriter, r *http.Request) {
			if err := action(r); err != nil {
				http.Error(w, err.Error(), http.StatusBadRequest)
			}
		})
	}
	handle("/kill-kubelet", func(*http.Request) error {
		n.kubelet.kill()
		return nil
	})
	handle("/start-kubelet", func(*http.Request) error { return n.kubelet.start() })
	handle("/faults", func(r *http.Request) error {
		var next nodeFaults
		decoder := json.NewDecoder(r.Body)
		decoder.DisallowUnknownFields()
		if err := decoder.Decode(&next); err != nil {
			return err
		}
		faults.Store(&next)
		return nil
	})
	handle("/rotate-log/{namespace}/{pod}/{container}", func(r *http.Request) error {
		fullName := kubecontainer.BuildPodFullName(r.PathValue("pod"), r.PathValue("namespace"))
		p := n.runningProcess(fullName, r.PathValue("container"))
		if p == nil {
			return fmt.Errorf("container %s of pod %s is not running", r.PathValue("container"), fullName)
		}
		return p.log.rotate()
	})
	go http.Serve(must(net.Listen("unix", "control.sock")), routes)
}
