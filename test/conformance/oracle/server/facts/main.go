// facts describes the types of Kubernetes, or runs its code on JSON from stdin, and prints the result as JSON.
// It uses the Kubernetes version in go.mod.
//
//	facts types NAME...        these types and their nested types, as Go's JSON decoder sees them
//	facts internal NAME...     like types, but for the server's internal API version
//	facts kinds                the kinds of every group version, served or not
//	facts protobuf VERSION...  the protobuf messages of the kinds of these group versions
//	facts encode    <[object,...]                   objects in protobuf, as base64
//	facts rows      <[{now,object},...]             the Table row of each object at the given time
//	facts rules     <{schema,rules}                 the compile errors of CEL rules
//	facts values    <{schema,object,expressions}    the results of CEL expressions
//	facts warnings  <[spec,...]                     the type warnings of ValidatingAdmissionPolicies
//	facts yaml      <[text,...]                     the JSON or the parse error of each YAML string
//	facts quantities <[text,...]                    the amounts and canonical forms of quantities
package main

import (
	"encoding/json"
	"fmt"
	"os"
)

func main() {
	if len(os.Args) < 2 {
		fail(fmt.Errorf("usage: facts types|internal|kinds|protobuf|encode|rows|rules|values|warnings|yaml|quantities [NAME...]"))
	}
	out, err := answer(os.Args[1], os.Args[2:])
	if err != nil {
		fail(err)
	}
	encoder := json.NewEncoder(os.Stdout)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(out); err != nil {
		fail(err)
	}
}

func answer(what string, names []string) (any, error) {
	switch what {
	case "types":
		return jsonTypes(names)
	case "internal":
		return internalTypes(names)
	case "kinds":
		return knownKinds(), nil
	case "protobuf":
		return protobufMessages(names)
	case "encode":
		return encodeAll()
	case "rows":
		return tableRows()
	case "rules":
		return compileRules()
	case "values":
		return evaluate()
	case "warnings":
		return typeWarnings()
	case "yaml":
		return yamlToJSON()
	case "quantities":
		return parseQuantities()
	}
	return nil, fmt.Errorf("no facts about %q", what)
}

// read decodes the JSON input from stdin.
func read(into any) error {
	return json.NewDecoder(os.Stdin).Decode(into)
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}
