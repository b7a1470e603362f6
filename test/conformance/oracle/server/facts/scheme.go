package main

import (
	"reflect"
	"slices"
	"strings"

	apiextensions "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/install"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metav1beta1 "k8s.io/apimachinery/pkg/apis/meta/v1beta1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	apiregistration "k8s.io/kube-aggregator/pkg/apis/apiregistration/install"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	_ "k8s.io/kubernetes/pkg/controlplane"
)

// scheme registers every kind of kube-apiserver, in all versions.
var scheme = legacyscheme.Scheme

func init() {
	apiextensions.Install(scheme)
	apiregistration.Install(scheme)
	utilruntime.Must(metav1.AddMetaToScheme(scheme))
	utilruntime.Must(metav1beta1.AddMetaToScheme(scheme))
}

// namedTypes calls visit for every named type that the server's kinds contain. It walks the internal version if
// internal is set, and all external versions otherwise.
func namedTypes(internal bool, visit func(reflect.Type)) {
	seen := map[reflect.Type]bool{}
	for kind, t := range scheme.AllKnownTypes() {
		if (kind.Version == runtime.APIVersionInternal) == internal {
			walk(t, seen, visit)
		}
	}
}

// knownKinds lists the kinds of each external group version. It omits the kinds that all versions share, such as
// ListOptions.
func knownKinds() map[string][]string {
	kinds := map[string][]string{}
	for kind, t := range scheme.AllKnownTypes() {
		if kind.Version == runtime.APIVersionInternal || strings.Contains(t.PkgPath(), "apimachinery") {
			continue
		}
		version := kind.GroupVersion().String()
		kinds[version] = append(kinds[version], kind.Kind)
	}
	for _, names := range kinds {
		slices.Sort(names)
	}
	return kinds
}

// walk calls visit with every named type that t holds.
func walk(t reflect.Type, seen map[reflect.Type]bool, visit func(reflect.Type)) {
	if seen[t] {
		return
	}
	seen[t] = true
	if t.PkgPath() != "" {
		visit(t)
	}
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice:
		walk(t.Elem(), seen, visit)
	case reflect.Map:
		walk(t.Key(), seen, visit)
		walk(t.Elem(), seen, visit)
	case reflect.Struct:
		for i := range t.NumField() {
			if t.Field(i).IsExported() {
				walk(t.Field(i).Type, seen, visit)
			}
		}
	}
}
