package main

import (
	"regexp"

	v1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/apiserver/pkg/admission/plugin/policy/validating"
	"k8s.io/apiserver/pkg/cel/openapi/resolver"
	"k8s.io/kubernetes/pkg/generated/openapi"
)

// objectType matches the type names that the checker generates for kinds. Their numeric suffix is a timestamp.
var objectType = regexp.MustCompile(`\b([A-Z][A-Za-z]+)\d+\b`)

// typeWarnings returns the type checker's warnings for each ValidatingAdmissionPolicy on stdin.
func typeWarnings() ([][]v1.ExpressionWarning, error) {
	var policies []v1.ValidatingAdmissionPolicySpec
	if err := read(&policies); err != nil {
		return nil, err
	}
	checker := validating.TypeChecker{
		SchemaResolver: resolver.NewDefinitionsSchemaResolver(openapi.GetOpenAPIDefinitions, scheme),
		RestMapper:     testrestmapper.TestOnlyStaticRESTMapper(scheme),
	}
	said := make([][]v1.ExpressionWarning, len(policies))
	for i, spec := range policies {
		said[i] = checker.Check(&v1.ValidatingAdmissionPolicy{Spec: spec})
		for j := range said[i] {
			said[i][j].Warning = objectType.ReplaceAllString(said[i][j].Warning, "$1")
		}
	}
	return said, nil
}
