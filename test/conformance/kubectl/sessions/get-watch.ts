import type { Session } from '../session.ts'

// Usage: . ./watch.sh LINES CHANGES ARGS...
// Starts `kubectl get ARGS`, runs CHANGES once its watch is open, and stops it once it has printed LINES lines.
// kubectl reports the open watch only in its log, so the script turns the log on, and removes it from stderr.
const WATCH = `
: >out >log
exec "$KUBECTL" get -v=6 "\${@:3}" >out 2>log &
watcher=$!
trap 'kill $watcher; wait; cat out; grep -v "^I[0-9]" log >&2' EXIT
await() { until eval "$1"; do kill -0 $watcher || exit; sleep 0.05; done; }
await 'grep -q "watch=true.*200 OK" log'
eval "$2" >/dev/null
await "(( \\$(wc -l <out) >= $1 ))"
`

export default {
  topic: 'watch',
  files: { 'watch.sh': WATCH },
  steps: [
    'kubectl create cm first --from-literal=k=v',
    ". ./watch.sh 5 'kubectl create cm second; kubectl label cm first a=b; kubectl delete cm second' cm -w",
    ". ./watch.sh 2 'kubectl create cm third; kubectl delete cm third' cm --watch-only -o name",
    ". ./watch.sh 5 'kubectl create cm fourth; kubectl label cm fourth x=y; kubectl delete cm fourth' cm -w --output-watch-events",
    `. ./watch.sh 2 'kubectl create cm fifth; kubectl label cm fifth x=y; kubectl label cm fifth x=z --overwrite' cm -w -l x=y --output-watch-events -o jsonpath='{.type} {.object.metadata.name} {.object.metadata.labels.x}{"\\n"}'`,
    ". ./watch.sh 3 'kubectl label cm first a=c --overwrite' cm first -w --show-labels",
    'kubectl get cm none -w',
    `kubectl get --raw "/api/v1/namespaces/$NS/configmaps?watch=1&timeoutSeconds=1&resourceVersion=0" | python3 -c 'import json,sys
for line in sys.stdin:
    e = json.loads(line); print(e["type"], e["object"]["metadata"]["name"])'`,
  ],
} satisfies Session
