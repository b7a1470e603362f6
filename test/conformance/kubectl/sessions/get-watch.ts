import type { Session } from '../session.ts'

export default {
  topic: 'watch',
  steps: [
    'kubectl create cm first --from-literal=k=v',
    '(sleep 1.5; kubectl create cm second; kubectl label cm first a=b; kubectl delete cm second) >/dev/null & timeout 4 "$KUBECTL" get cm -w; wait',
    '(sleep 1.5; kubectl create cm third; kubectl delete cm third) >/dev/null & timeout 4 "$KUBECTL" get cm --watch-only -o name; wait',
    '(sleep 1.5; kubectl create cm fourth; kubectl label cm fourth x=y; kubectl delete cm fourth) >/dev/null & timeout 4 "$KUBECTL" get cm -w --output-watch-events; wait',
    `(sleep 1.5; kubectl create cm fifth; kubectl label cm fifth x=y; kubectl label cm fifth x=z --overwrite) >/dev/null & timeout 4 "$KUBECTL" get cm -w -l x=y --output-watch-events -o jsonpath='{.type} {.object.metadata.name} {.object.metadata.labels.x}{"\\n"}'; wait`,
    '(sleep 1.5; kubectl label cm first a=c --overwrite) >/dev/null & timeout 4 "$KUBECTL" get cm first -w --show-labels; wait',
    'timeout 3 "$KUBECTL" get cm none -w',
    `timeout 4 "$KUBECTL" get --raw "/api/v1/namespaces/$NS/configmaps?watch=1&timeoutSeconds=1&resourceVersion=0" | python3 -c 'import json,sys
for line in sys.stdin:
    e = json.loads(line); print(e["type"], e["object"]["metadata"]["name"])'`,
  ],
} satisfies Session
