package main

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	v1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/model"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/apiserver/pkg/cel/environment"
)

// selfType matches the type name that the compiler generates for self. Its numeric suffix differs in each compilation.
var selfType = regexp.MustCompile(`selfType\d+`)

// compileRules returns the compile error that each rule would cause in a new CRD, or an empty string for a valid rule.
func compileRules() (map[string]string, error) {
	var given struct {
		Schema v1.JSONSchemaProps `json:"schema"`
		Rules  []string           `json:"rules"`
	}
	if err := read(&given); err != nil {
		return nil, err
	}
	said := map[string]string{}
	for _, rule := range given.Rules {
		schema, err := withRule(given.Schema, v1.ValidationRule{Rule: rule})
		if err != nil {
			return nil, err
		}
		results, err := cel.Compile(schema, model.SchemaDeclType(schema, false), celconfig.PerCallLimit,
			environment.MustBaseEnvSet(environment.DefaultCompatibilityVersion()), cel.NewExpressionsEnvLoader())
		if err != nil {
			return nil, err
		}
		said[rule] = ""
		if results[0].Error != nil {
			said[rule] = selfType.ReplaceAllString(results[0].Error.Detail, "selfType")
		}
	}
	return said, nil
}

type outcome struct {
	// Text is the value as CEL's string() writes it.
	Text  *string `json:"text,omitempty"`
	Error string  `json:"error,omitempty"`
}

// evaluate returns the value or the error of each CEL expression for the given object.
func evaluate() (map[string]outcome, error) {
	var given struct {
		Schema      v1.JSONSchemaProps `json:"schema"`
		Object      json.RawMessage    `json:"object"`
		Expressions []string           `json:"expressions"`
	}
	if err := read(&given); err != nil {
		return nil, err
	}
	// Use apimachinery's decoder, because encoding/json would turn integers into floats.
	var object map[string]any
	if err := utiljson.Unmarshal(given.Object, &object); err != nil {
		return nil, err
	}
	made := map[string]outcome{}
	for _, expression := range given.Expressions {
		text, err := detailOf(given.Schema, object, v1.ValidationRule{
			Rule: "false", MessageExpression: fmt.Sprintf(`"=" + string(dyn(%s))`, expression),
		})
		if err != nil {
			return nil, err
		}
		if value, ok := strings.CutPrefix(text, "="); ok {
			made[expression] = outcome{Text: &value}
			continue
		}
		failure, err := detailOf(given.Schema, object, v1.ValidationRule{
			Rule: fmt.Sprintf("dyn(%s) == dyn(1)", expression), Message: "rule",
		})
		if err != nil {
			return nil, err
		}
		failure = strings.TrimSuffix(failure, " evaluating rule: rule")
		if overload, _, ok := strings.Cut(failure, "': call arguments did not match "); ok {
			failure = strings.TrimPrefix(overload, "'")
		}
		made[expression] = outcome{Error: failure}
	}
	return made, nil
}

// detailOf returns the error detail of a rule that the object violates.
func detailOf(props v1.JSONSchemaProps, object map[string]any, rule v1.ValidationRule) (string, error) {
	schema, err := withRule(props, rule)
	if err != nil {
		return "", err
	}
	validator := cel.NewValidator(schema, false, celconfig.PerCallLimit)
	errors, _ := validator.Validate(context.Background(), field.NewPath(""), schema, object, nil, celconfig.RuntimeCELCostBudget)
	if len(errors) == 0 {
		return "", fmt.Errorf("%s: no error", rule.Rule)
	}
	return errors[0].Detail, nil
}

func withRule(props v1.JSONSchemaProps, rule v1.ValidationRule) (*structuralschema.Structural, error) {
	props.XValidations = v1.ValidationRules{rule}
	internal := apiextensions.JSONSchemaProps{}
	if err := v1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&props, &internal, nil); err != nil {
		return nil, err
	}
	return structuralschema.NewStructural(&internal)
}
