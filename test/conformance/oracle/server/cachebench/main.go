// Measures controller-runtime's consistent client for benchmarks/client/cache.ts.
//
//	cachebench URL TOKEN WRITES
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var key = client.ObjectKey{Namespace: "default", Name: "map-0"}

func main() {
	ctx := context.Background()
	config := &rest.Config{Host: os.Args[1], BearerToken: os.Args[2], QPS: -1}
	config.Insecure = true
	writes := must(strconv.Atoi(os.Args[3]))

	informers := must(cache.New(config, cache.Options{}))
	go func() { check(informers.Start(ctx)) }()
	informers.WaitForCacheSync(ctx)
	cached := must(client.New(config, client.Options{
		Cache: &client.CacheOptions{Reader: informers, EnableReadYourWritesConsistency: new(true)},
	}))

	figures := map[string]float64{
		"cachedGetMicroseconds": cpuMicroseconds(func() { get(ctx, cached) }, 300_000),
		"staleReads":            0,
	}
	for index := range writes {
		written := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}}
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"data":{"count":"%d"}}`, index))
		startedAt := time.Now()
		check(cached.Patch(ctx, written, patch))
		writtenAt := time.Now()
		read := get(ctx, cached)
		figures["readMs"] += time.Since(writtenAt).Seconds() * 1000
		figures["writeMs"] += writtenAt.Sub(startedAt).Seconds() * 1000
		if read.ResourceVersion != written.ResourceVersion {
			figures["staleReads"]++
		}
	}
	check(json.NewEncoder(os.Stdout).Encode(figures))
}

func get(ctx context.Context, reader client.Reader) *corev1.ConfigMap {
	object := &corev1.ConfigMap{}
	check(reader.Get(ctx, key, object))
	return object
}

// cpuMicroseconds returns the process's CPU time for one call, after a warm-up.
func cpuMicroseconds(call func(), count int) float64 {
	for range count / 10 {
		call()
	}
	before := cpuNanoseconds()
	for range count {
		call()
	}
	return float64(cpuNanoseconds()-before) / 1000 / float64(count)
}

func cpuNanoseconds() int64 {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return usage.Utime.Nano() + usage.Stime.Nano()
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
