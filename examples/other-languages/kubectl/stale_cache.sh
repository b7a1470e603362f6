#!/usr/bin/env bash
set -euo pipefail
control() { kubectl create --raw "/_freshread/$1" -f /dev/null >/dev/null; }
cached() { kubectl get --raw '/api/v1/namespaces/default/configmaps?resourceVersion=0'; }

control freeze
kubectl create configmap settings --from-literal=level=info
# Outside the condition, so that a failed list fails the test.
list=$(cached)
if grep -q '"name":"settings"' <<<"$list"; then echo 'expected the frozen cache to miss the write' >&2; exit 1; fi
kubectl get configmap settings
control thaw
kubectl get configmaps | grep -q settings
echo 'kubectl: ok'
