package main

import "sigs.k8s.io/yaml"

type yamlText struct {
	// JSON is the converted document. It is a string, so that parsing this output cannot round its numbers.
	JSON string `json:"json,omitempty"`
	// Strict is the error of strict parsing, for input that lenient parsing accepts.
	Strict string `json:"strict,omitempty"`
	Error  string `json:"error,omitempty"`
}

// yamlToJSON reads YAML as kube-apiserver does.
func yamlToJSON() ([]yamlText, error) {
	var given []string
	if err := read(&given); err != nil {
		return nil, err
	}
	texts := make([]yamlText, len(given))
	for i, text := range given {
		converted, err := yaml.YAMLToJSON([]byte(text))
		if err != nil {
			texts[i].Error = err.Error()
			continue
		}
		texts[i].JSON = string(converted)
		if _, err := yaml.YAMLToJSONStrict([]byte(text)); err != nil {
			texts[i].Strict = err.Error()
		}
	}
	return texts, nil
}
