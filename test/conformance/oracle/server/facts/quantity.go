package main

import "k8s.io/apimachinery/pkg/api/resource"

type parsedQuantity struct {
	// Value is the exact amount as a decimal string.
	Value     string                     `json:"value,omitempty"`
	Canonical map[resource.Format]string `json:"canonical,omitempty"`
	Error     string                     `json:"error,omitempty"`
}

// parseQuantities parses each string, and prints its amount in every format.
func parseQuantities() ([]parsedQuantity, error) {
	var texts []string
	if err := read(&texts); err != nil {
		return nil, err
	}
	results := make([]parsedQuantity, len(texts))
	for i, text := range texts {
		quantity, err := resource.ParseQuantity(text)
		if err != nil {
			results[i].Error = err.Error()
			continue
		}
		amount := quantity.AsDec()
		results[i] = parsedQuantity{Value: amount.String(), Canonical: map[resource.Format]string{}}
		for _, format := range []resource.Format{resource.DecimalSI, resource.BinarySI, resource.DecimalExponent} {
			results[i].Canonical[format] = resource.NewDecimalQuantity(*amount, format).String()
		}
	}
	return results, nil
}
