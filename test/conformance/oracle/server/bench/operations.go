package main

import (
	"encoding/json"
	"fmt"
	"time"
)

func podPath(i int) string { return fmt.Sprintf("%s/pods/pod-%06d", ns, i%*pods) }

func annotate(path string) {
	must("PATCH", path, object{"metadata": object{"annotations": object{"changed": fmt.Sprint(time.Now().UnixNano())}}})
}

// pagePaths returns the path of every page of 500 pods.
func pagePaths() []string {
	paths := []string{ns + "/pods?limit=500"}
	for {
		token := continueToken.FindSubmatch(must("GET", paths[len(paths)-1], nil))
		if token == nil {
			return paths
		}
		paths = append(paths, paths[0]+"&continue="+string(token[1]))
	}
}

// measureLists separates first reads from repeated ones, for which a server can reuse encoded objects.
func measureLists() {
	pages := pagePaths()
	for _, format := range []struct{ name, accept string }{
		{"protobuf", "application/vnd.kubernetes.protobuf"},
		{"table", "application/json;as=Table;g=meta.k8s.io;v=v1"},
	} {
		result[format.name+"First"] = rate(1, 1, func(int) { discard(format.accept, pages[0]) })
		if len(pages) > 1 {
			result[format.name+"Next"] = rate(len(pages)-1, 1, func(i int) { discard(format.accept, pages[i+1]) })
		}
		result[format.name+"Repeated"] = rate(15, 1, func(int) { discard(format.accept, pages[0]) })
	}
	const rounds = 5
	cpu := 0.0
	for r := range rounds {
		parallel(*pods/20, 16, func(i int) { annotate(podPath(20*i + r)) })
		cpu += rate(1, 1, func(int) { discard(inJSON, ns+"/pods") })["cpuMs"].(float64)
	}
	result["listChanged"] = object{"cpuMs": round(cpu / rounds)}
	result["listRepeated"] = rate(rounds, 1, func(int) { discard(inJSON, ns+"/pods") })
}

// applyPod applies a pod's whole manifest with a new label.
func applyPod(i int) {
	manifest := pod(i % *pods)
	manifest["metadata"].(object)["labels"].(object)["revision"] = fmt.Sprint(i)
	must("APPLY", podPath(i)+"?fieldManager=bench&force=true", manifest)
}

func measureCustomResources() {
	const widgets = "/apis/example.com/v1/namespaces/bench/widgets"
	must("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", json.RawMessage(widgetCRD))
	// kube-apiserver delays creates during the first five seconds of a CRD.
	time.Sleep(6 * time.Second)
	result["customCreate"] = rate(*patches, 16, func(i int) { must("POST", widgets, widget(i)) })
	result["customPatch"] = rate(*patches, 16, func(i int) {
		must("PATCH", fmt.Sprintf("%s/widget-%d", widgets, i), object{"spec": object{"replicas": 50}})
	})
	result["customList"] = rate(1, 1, func(int) { discard(inJSON, widgets) })
}
