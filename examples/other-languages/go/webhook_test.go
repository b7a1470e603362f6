package main

import (
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	admission "k8s.io/api/admission/v1"
	registration "k8s.io/api/admissionregistration/v1"
	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

// guard refuses maps without an owner.
func guard(w http.ResponseWriter, r *http.Request) {
	var review admission.AdmissionReview
	var settings core.ConfigMap
	if json.NewDecoder(r.Body).Decode(&review) != nil || json.Unmarshal(review.Request.Object.Raw, &settings) != nil {
		http.Error(w, "no review of a map", http.StatusBadRequest)
		return
	}
	review.Response = &admission.AdmissionResponse{
		UID:     review.Request.UID,
		Allowed: settings.Labels["owner"] != "",
		Result:  &meta.Status{Message: "who owns it?"},
	}
	_ = json.NewEncoder(w).Encode(review)
}

func TestGuard(t *testing.T) {
	ctx := t.Context()
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(
		clientcmd.NewDefaultClientConfigLoadingRules(), nil).ClientConfig()
	if err != nil {
		t.Fatal(err)
	}
	client := kubernetes.NewForConfigOrDie(config)
	webhook := httptest.NewTLSServer(http.HandlerFunc(guard))
	defer webhook.Close()

	_, err = client.AdmissionregistrationV1().ValidatingWebhookConfigurations().Create(ctx,
		&registration.ValidatingWebhookConfiguration{
			Name: "guard",
			Webhooks: []registration.ValidatingWebhook{{
				Name: "guard.example.com",
				ClientConfig: registration.WebhookClientConfig{
					URL:      &webhook.URL,
					CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: webhook.Certificate().Raw}),
				},
				Rules: []registration.RuleWithOperations{{
					Operations:  []registration.OperationType{registration.Create},
					APIGroups:   []string{""},
					APIVersions: []string{"v1"},
					Resources:   []string{"configmaps"},
				}},
				SideEffects:             new(registration.SideEffectClassNone),
				AdmissionReviewVersions: []string{"v1"},
			}},
		}, meta.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}

	create := func(labels map[string]string) error {
		settings := &core.ConfigMap{GenerateName: "settings-", Labels: labels}
		_, err := client.CoreV1().ConfigMaps("default").Create(ctx, settings, meta.CreateOptions{})
		return err
	}
	if err := create(nil); err == nil || !strings.Contains(err.Error(), "who owns it?") {
		t.Errorf("a map without an owner: %v", err)
	}
	if err := create(map[string]string{"owner": "me"}); err != nil {
		t.Errorf("a map with an owner: %v", err)
	}
}
