package main

import (
	"context"
	"encoding/json"
	"regexp"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apiserver/pkg/registry/rest"
	"k8s.io/kube-aggregator/pkg/apis/apiregistration"
	apiservice "k8s.io/kube-aggregator/pkg/registry/apiservice/etcd"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	"k8s.io/kubernetes/pkg/printers"
	printersinternal "k8s.io/kubernetes/pkg/printers/internalversion"
	printerstorage "k8s.io/kubernetes/pkg/printers/storage"
)

type shown struct {
	// Now is the time at which to compute the row, in Unix milliseconds.
	Now    int64           `json:"now"`
	Object json.RawMessage `json:"object"`
}

type row struct {
	Cells      []any                      `json:"cells"`
	Conditions []metav1.TableRowCondition `json:"conditions,omitempty"`
}

var (
	timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)
	printer   = printerstorage.TableConvertor{TableGenerator: printers.NewTableGenerator().With(printersinternal.AddHandlers)}
	byName    = rest.NewDefaultTableConvertor(schema.GroupResource{})
)

// tableRows returns the Table row of each object. Upstream's printers read the real clock, so each object's timestamps
// are shifted by whole seconds to give it the age that it had at Now. The error is at most a third of a second.
func tableRows() ([]row, error) {
	var given []shown
	if err := read(&given); err != nil {
		return nil, err
	}
	rows := []row{}
	for _, g := range given {
		then := time.UnixMilli(g.Now)
		passed := time.Since(then).Truncate(time.Second)
		if time.Since(then)-passed > 300*time.Millisecond {
			passed += time.Second
			time.Sleep(time.Until(then.Add(passed)))
		}
		list, err := listOf(moveTimes(g.Object, passed))
		if err != nil {
			return nil, err
		}
		if err != nil {
			return nil, err
		}
		table, err := convertor(list).ConvertToTable(context.Background(), list, nil)
		if err != nil {
			return nil, err
		}
		made := row{table.Rows[0].Cells, table.Rows[0].Conditions}
		for i, cell := range made.Cells {
			if text, ok := cell.(string); ok {
				made.Cells[i] = string(moveTimes([]byte(text), -passed))
			}
		}
		rows = append(rows, made)
	}
	return rows, nil
}

// listOf wraps an object in a list of the server's internal version, because some cells are computed from the whole
// list.
func listOf(object json.RawMessage) (runtime.Object, error) {
	var kind metav1.TypeMeta
	if err := json.Unmarshal(object, &kind); err != nil {
		return nil, err
	}
	text, err := json.Marshal(map[string]any{
		"apiVersion": kind.APIVersion, "kind": kind.Kind + "List", "items": []json.RawMessage{object},
	})
	if err != nil {
		return nil, err
	}
	return runtime.Decode(legacyscheme.Codecs.UniversalDecoder(), text)
}

func convertor(list runtime.Object) rest.TableConvertor {
	if _, ok := list.(*apiregistration.APIServiceList); ok {
		return &apiservice.REST{}
	}
	if _, err := printer.ConvertToTable(context.Background(), list, nil); err != nil {
		return byName
	}
	return printer
}

func moveTimes(text []byte, by time.Duration) []byte {
	return timestamp.ReplaceAllFunc(text, func(found []byte) []byte {
		t, err := time.Parse(time.RFC3339, string(found))
		if err != nil {
			return found
		}
		return []byte(t.Add(by).Format(time.RFC3339))
	})
}
