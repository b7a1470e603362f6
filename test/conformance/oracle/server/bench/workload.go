package main

import (
	"fmt"
	"math/rand"
)

type object = map[string]any

const templates = 100

// pod returns a replica of one of 100 templates. Templates differ in containers, variables, probes and volumes.
// As in a cluster, each replica has its own token volume name.
func pod(i int) object {
	app := fmt.Sprintf("app-%d", i%templates)
	random := rand.New(rand.NewSource(int64(i % templates)))
	token := fmt.Sprintf("kube-api-access-%05x", i)
	volumes := []object{{"name": token, "projected": object{"sources": []object{{"configMap": object{"name": "kube-root-ca.crt"}}}}}}
	mounts := []object{{"name": token, "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount", "readOnly": true}}
	for v := range random.Intn(3) {
		name := fmt.Sprintf("%s-config-%d", app, v)
		volumes = append(volumes, object{"name": name, "configMap": object{"name": name}})
		mounts = append(mounts, object{"name": name, "mountPath": "/etc/" + name})
	}
	containers := []object{}
	for c := range 1 + random.Intn(2) {
		containers = append(containers, container(random, fmt.Sprintf("%s-%d", app, c), 8080+c, mounts))
	}
	return object{
		"apiVersion": "v1", "kind": "Pod",
		"metadata": object{
			"name":        fmt.Sprintf("pod-%06d", i),
			"labels":      object{"app": app, "pod-template-hash": fmt.Sprintf("%x", random.Uint32())},
			"annotations": object{"checksum/config": fmt.Sprintf("%x%x", random.Uint64(), random.Uint64())},
		},
		"spec": object{"containers": containers, "volumes": volumes, "nodeName": fmt.Sprintf("node-%d", i%47)},
	}
}

func container(random *rand.Rand, name string, port int, mounts []object) object {
	env := []object{}
	for range 1 + random.Intn(12) {
		env = append(env, object{"name": fmt.Sprintf("SETTING_%X", random.Uint32()), "value": fmt.Sprint(random.Uint64())})
	}
	result := object{
		"name": name, "image": fmt.Sprintf("registry.example/%s:1.%d", name, random.Intn(30)),
		"env": env, "volumeMounts": mounts, "ports": []object{{"containerPort": port}},
		"resources": object{"requests": object{"cpu": fmt.Sprintf("%dm", 10+random.Intn(900)), "memory": fmt.Sprintf("%dMi", 16<<random.Intn(6))}},
	}
	if random.Intn(2) == 0 {
		result["readinessProbe"] = object{"httpGet": object{"path": "/healthz", "port": port}}
	}
	if random.Intn(3) == 0 {
		result["securityContext"] = object{"runAsNonRoot": true, "capabilities": object{"drop": []string{"ALL"}}}
	}
	return result
}

// helmRelease returns a Secret with 500 kB of incompressible data.
func helmRelease(i int) object {
	release := make([]byte, 500_000)
	rand.New(rand.NewSource(int64(i))).Read(release)
	return object{"metadata": object{"name": fmt.Sprintf("release.v%d", i)}, "type": "helm.sh/release.v1", "data": object{"release": release}}
}

// The schema has defaults, a pattern, a map list and a CEL rule.
const widgetCRD = `{"metadata":{"name":"widgets.example.com"},"spec":{"group":"example.com","scope":"Namespaced",
"names":{"plural":"widgets","kind":"Widget"},"versions":[{"name":"v1","served":true,"storage":true,
"schema":{"openAPIV3Schema":{"type":"object","properties":{"spec":{"type":"object",
"x-kubernetes-validations":[{"rule":"self.replicas <= self.maxReplicas"}],"properties":{
"replicas":{"type":"integer","minimum":0},"maxReplicas":{"type":"integer","default":100},
"routes":{"type":"array","x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["host"],
"items":{"type":"object","required":["host"],"properties":{
"host":{"type":"string","pattern":"^[a-z0-9.-]+$"},"port":{"type":"integer","default":443}}}}}}}}}}]}}`

func widget(i int) object {
	routes := []object{}
	for r := range 1 + i%8 {
		routes = append(routes, object{"host": fmt.Sprintf("host-%d.widget-%d.example", r, i)})
	}
	return object{"apiVersion": "example.com/v1", "kind": "Widget", "metadata": object{"name": fmt.Sprintf("widget-%d", i)}, "spec": object{"replicas": i % 10, "routes": routes}}
}
