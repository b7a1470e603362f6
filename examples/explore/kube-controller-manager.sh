#!/bin/sh
# Freezes the pod cache until the expectations of a real kube-controller-manager (1.37) expire, then prints how many pods
# it has created for a ReplicaSet with one replica. It runs in real time, and takes six minutes.
#   ./kube-controller-manager.sh /path/to/kube-controller-manager [true|false]
# Pass false to disable the controller's consistency check. It then creates two pods.
set -e
"${1:?Pass the path of kube-controller-manager}" --version
folder=$(mktemp -d)
root=$(dirname "$0")/../..
node --conditions=@freshread/source "$root/packages/mock-server/src/cli/main.ts" \
  serve --port 0 --kubeconfig "$folder/kubeconfig" >"$folder/server.log" & server=$!
trap 'kill $server $manager 2>/dev/null; rm -r "$folder"' EXIT
until [ -s "$folder/kubeconfig" ]; do kill -0 $server; sleep 1; done
url=$(sed -n 's/ *server: *//p' "$folder/kubeconfig")
"$1" --kubeconfig "$folder/kubeconfig" --leader-elect=false --secure-port=0 --controllers=replicaset-controller \
  --feature-gates="StaleControllerConsistencyReplicaSet=${2:-true}" 2>"$folder/manager.log" & manager=$!
sleep 15
# Without a running controller, the script would report 0 pods.
kill -0 $manager || { cat "$folder/manager.log" >&2; exit 1; }

sets=$url/apis/apps/v1/namespaces/default/replicasets
curl -sSX POST "$url/_freshread/freeze?resource=pods" -o /dev/null
curl -sS "$sets" -o /dev/null -H 'content-type: application/yaml' --data-binary '
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: nginx }] } }'
sleep 310
curl -sSX PATCH "$sets/web" -o /dev/null -H 'content-type: application/merge-patch+json' \
  -d '{"metadata":{"annotations":{"note":"resync"}}}'
sleep 5
echo "$(curl -sS "$url/api/v1/namespaces/default/pods" | grep -c '"generateName"') pods"
