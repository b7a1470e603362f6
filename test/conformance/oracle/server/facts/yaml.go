package main

import "sigs.k8s.io/yaml"

type yamlText struct {
	// JSON is a text, in which no reader rounds a number.
	JSON string `json:"json,omitempty"`
	// Strict is what strict reading has against a text that can be read.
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
