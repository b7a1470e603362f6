package main

import (
	"encoding/json"
	"fmt"
	"path"
	"reflect"
	"regexp"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// description describes a Go type. For a struct, it has one line per JSON field: `name flags type [embedded structs]`.
// The flags are o (omitempty), z (omitzero) and - (no flags). For a type with its own UnmarshalJSON, it is the string
// `custom`. For any other named type, it is the underlying type.
type description any

var (
	unmarshaler = reflect.TypeFor[json.Unmarshaler]()
	typeMeta    = reflect.TypeFor[metav1.TypeMeta]()
	isVersion   = regexp.MustCompile(`^v\d`)
)

func jsonTypes(names []string) (map[string]description, error) {
	return describe(names, false, fullName)
}

func internalTypes(names []string) (map[string]description, error) {
	return describe(names, true, shortName)
}

func describe(roots []string, internal bool, name func(reflect.Type) string) (map[string]description, error) {
	known := map[string]reflect.Type{}
	namedTypes(internal, func(t reflect.Type) { known[name(t)] = t })
	described := map[string]description{}
	var add func(reflect.Type)
	add = func(t reflect.Type) {
		for t.PkgPath() == "" && (t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map) {
			if t.Kind() == reflect.Map && !internal {
				add(t.Key())
			}
			t = t.Elem()
		}
		if t.PkgPath() == "" || described[name(t)] != nil {
			return
		}
		switch {
		case reflect.PointerTo(t).Implements(unmarshaler):
			described[name(t)] = "custom"
		case t.Kind() == reflect.Struct:
			lines := []string{}
			described[name(t)] = lines
			fieldsOf(t, nil, func(f reflect.StructField, within []string) {
				lines = append(lines, line(f, within, name))
				add(f.Type)
			})
			described[name(t)] = lines
		default:
			described[name(t)] = textOf(unnamed(t), name)
			add(unnamed(t))
		}
	}
	for _, root := range roots {
		t, ok := known[root]
		if !ok {
			return nil, fmt.Errorf("no type %s", root)
		}
		add(t)
	}
	return described, nil
}

// fieldsOf calls visit for every JSON field of a struct, including the fields of embedded structs.
func fieldsOf(t reflect.Type, within []string, visit func(reflect.StructField, []string)) {
	for i := range t.NumField() {
		f := t.Field(i)
		switch name := jsonName(f); {
		case !f.IsExported() || name == "-":
		case f.Anonymous && name == "" && f.Type == typeMeta:
			// Leave TypeMeta out of the path, because the server's errors name kind and apiVersion without it.
			fieldsOf(f.Type, within, visit)
		case f.Anonymous && name == "":
			fieldsOf(f.Type, append(within[:len(within):len(within)], f.Name), visit)
		default:
			visit(f, within)
		}
	}
}

func jsonName(f reflect.StructField) string {
	name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
	return name
}

func line(f reflect.StructField, within []string, name func(reflect.Type) string) string {
	shown := jsonName(f)
	if shown == "" {
		shown = f.Name
	}
	_, options, _ := strings.Cut(f.Tag.Get("json"), ",")
	flags := ""
	for _, option := range strings.Split(options, ",") {
		switch option {
		case "omitempty":
			flags += "o"
		case "omitzero":
			flags += "z"
		}
	}
	if flags == "" {
		flags = "-"
	}
	parts := []string{shown, flags, textOf(f.Type, name)}
	if len(within) > 0 {
		parts = append(parts, strings.Join(within, "."))
	}
	return strings.Join(parts, " ")
}

// textOf formats a type in Go syntax, and calls name to format named types.
func textOf(t reflect.Type, name func(reflect.Type) string) string {
	if t.PkgPath() != "" {
		return name(t)
	}
	switch t.Kind() {
	case reflect.Pointer:
		return "*" + textOf(t.Elem(), name)
	case reflect.Slice:
		return "[]" + textOf(t.Elem(), name)
	case reflect.Map:
		return "map[" + textOf(t.Key(), name) + "]" + textOf(t.Elem(), name)
	}
	return t.Kind().String()
}

// unnamed returns the underlying type of a named type.
func unnamed(t reflect.Type) reflect.Type {
	switch t.Kind() {
	case reflect.Slice:
		return reflect.SliceOf(t.Elem())
	case reflect.Map:
		return reflect.MapOf(t.Key(), t.Elem())
	case reflect.String:
		return reflect.TypeFor[string]()
	case reflect.Bool:
		return reflect.TypeFor[bool]()
	case reflect.Int32:
		return reflect.TypeFor[int32]()
	case reflect.Int64:
		return reflect.TypeFor[int64]()
	case reflect.Uint8:
		return reflect.TypeFor[uint8]()
	}
	return t
}

// fullName is the name that OpenAPI gives a type, without its prefix: api.core.v1.Pod.
func fullName(t reflect.Type) string {
	// The CRD types have their own module, but keep the OpenAPI names of the one that they came from.
	pkg := strings.Replace(t.PkgPath(), "k8s.io/apiextensions-api/", "k8s.io/apiextensions-apiserver/", 1)
	return strings.NewReplacer("k8s.io/", "", "/", ".").Replace(pkg) + "." + t.Name()
}

// shortName is a type's group and name: core.Pod, meta.ObjectMeta.
func shortName(t reflect.Type) string {
	group := path.Base(t.PkgPath())
	if isVersion.MatchString(group) {
		group = path.Base(path.Dir(t.PkgPath()))
	}
	return group + "." + t.Name()
}
