package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
)

type messages struct {
	// Kinds maps each `group/version Kind` to the name of its protobuf message.
	Kinds map[string]string `json:"kinds"`
	// Types has one line for each field of a message: `number name flags type`. The flags are * (pointer), o (omitted from
	// JSON if empty), l (list), m (map), i (inlined in JSON) and - (no flags).
	Types map[string][]string `json:"types"`
}

// protobufMessages describes the messages of all kinds in these group versions, and those of PartialObjectMetadata.
func protobufMessages(versions []string) (messages, error) {
	out := messages{map[string]string{}, map[string][]string{}}
	for kind, t := range scheme.AllKnownTypes() {
		if slices.Contains(versions, kind.GroupVersion().String()) || strings.HasPrefix(t.Name(), "PartialObjectMetadata") {
			out.Kinds[kind.GroupVersion().String()+" "+kind.Kind] = fullName(t)
			out.add(t)
		}
	}
	return out, nil
}

type numbered struct {
	number int
	line   string
}

func (out messages) add(t reflect.Type) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || out.Types[fullName(t)] != nil {
		return
	}
	out.Types[fullName(t)] = []string{}
	fields := []numbered{}
	for i := range t.NumField() {
		f := t.Field(i)
		tag := strings.Split(f.Tag.Get("protobuf"), ",")
		if !f.IsExported() || len(tag) < 3 {
			continue
		}
		number, err := strconv.Atoi(tag[1])
		if err != nil {
			continue
		}
		fields = append(fields, numbered{number, messageLine(f, number, tag[2] == "rep")})
		out.add(f.Type)
	}
	slices.SortFunc(fields, func(a, b numbered) int { return a.number - b.number })
	for _, f := range fields {
		out.Types[fullName(t)] = append(out.Types[fullName(t)], f.line)
	}
}

func messageLine(f reflect.StructField, number int, repeated bool) string {
	name := jsonName(f)
	flags := ""
	t := f.Type
	if t.Kind() == reflect.Pointer {
		flags, t = "*", t.Elem()
	}
	if json := f.Tag.Get("json"); strings.Contains(json, "omitempty") || strings.Contains(json, "omitzero") {
		flags += "o"
	}
	switch {
	case t.Kind() == reflect.Slice && t.Elem().Kind() != reflect.Uint8 && (repeated || t.PkgPath() == ""):
		// The condition excludes a named slice type without the "rep" tag, which protobuf encodes as a separate message.
		flags, t = flags+"l", t.Elem()
	case t.Kind() == reflect.Map:
		flags, t = flags+"m", t.Elem()
	}
	if name == "" {
		name = f.Name
		if f.Anonymous {
			flags += "i"
		}
	}
	if flags == "" {
		flags = "-"
	}
	return fmt.Sprintf("%d %s %s %s", number, name, flags, messageType(t))
}

func messageType(t reflect.Type) string {
	switch {
	case t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		return "bytes"
	case t.PkgPath() != "" && (t.Kind() == reflect.Struct || t.Kind() == reflect.Slice):
		return fullName(t)
	}
	return t.Kind().String()
}

// encodeAll encodes the objects on stdin as kube-apiserver does for a protobuf response.
func encodeAll() ([][]byte, error) {
	var objects []json.RawMessage
	if err := read(&objects); err != nil {
		return nil, err
	}
	serializer := protobuf.NewSerializer(scheme, scheme)
	encoded := [][]byte{}
	for _, raw := range objects {
		// Remove whitespace first, because free-form JSON fields are copied into the message byte for byte.
		var compact bytes.Buffer
		if err := json.Compact(&compact, raw); err != nil {
			return nil, err
		}
		object, _, err := legacyscheme.Codecs.UniversalDeserializer().Decode(compact.Bytes(), nil, nil)
		if err != nil {
			return nil, err
		}
		var out bytes.Buffer
		if err := serializer.Encode(object, &out); err != nil {
			return nil, err
		}
		encoded = append(encoded, out.Bytes())
	}
	return encoded, nil
}
