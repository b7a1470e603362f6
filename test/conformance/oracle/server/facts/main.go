// facts prints as JSON what the code of Kubernetes, in the version that go.mod names, says about itself or makes of
// what it is given:
//
//	facts types NAME...        these types and all that they hold, as Go's JSON decoder sees them
//	facts internal NAME...     the same of the server's internal versions
//	facts kinds                the kinds of every group version, served or not
//	facts protobuf VERSION...  the protobuf messages of the kinds of these group versions
//	facts encode    <[object,...]                   objects in protobuf, as base64
//	facts rows      <[{now,object},...]             the rows of a Table that show objects at these times
//	facts rules     <{schema,rules}                 what the compiler of CEL says of rules
//	facts values    <{schema,object,expressions}    what CEL makes of expressions
//	facts warnings  <[spec,...]                     what the type checker says of ValidatingAdmissionPolicies
//	facts yaml      <[text,...]                     the JSON of YAML texts, or what is wrong with them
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

// read takes the question from the standard input.
func read(into any) error {
	return json.NewDecoder(os.Stdin).Decode(into)
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, err)
	os.Exit(1)
}
