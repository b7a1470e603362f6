// Creates ConfigMaps concurrently with client-go, for the burst benchmark. It shares the operator's Go module.
package main

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	typedv1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
)

var requests, failures atomic.Int64
var highestRetryAfter int
var lock sync.Mutex

type counting struct{ inner http.RoundTripper }

func (c counting) RoundTrip(request *http.Request) (*http.Response, error) {
	requests.Add(1)
	response, err := c.inner.RoundTrip(request)
	if err == nil {
		seconds, _ := strconv.Atoi(response.Header.Get("Retry-After"))
		lock.Lock()
		highestRetryAfter = max(highestRetryAfter, seconds)
		lock.Unlock()
	}
	return response, err
}

func main() {
	server := flag.String("server", "", "the API server's URL")
	token := flag.String("token", "", "the bearer token")
	calls := flag.Int("calls", 500, "the number of creates")
	qps := flag.Float64("qps", 0, "0 selects the default rate limiter, and -1 none")
	flag.Parse()

	config := &rest.Config{Host: *server, BearerToken: *token, QPS: float32(*qps)}
	config.Insecure = true
	config.Wrap(func(inner http.RoundTripper) http.RoundTripper { return counting{inner} })
	configMaps := typedv1.NewForConfigOrDie(config).ConfigMaps("default")
	var group sync.WaitGroup
	for id := range *calls {
		group.Go(func() {
			data := map[string]string{"id": strconv.Itoa(id), "count": "1"}
			object := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{GenerateName: "new-"}, Data: data}
			if _, err := configMaps.Create(context.Background(), object, metav1.CreateOptions{}); err != nil {
				failures.Add(1)
			}
		})
	}
	group.Wait()
	fmt.Printf(`{"failures":%d,"requests":%d,"highestRetryAfter":%d}`, failures.Load(), requests.Load(), highestRetryAfter)
}
