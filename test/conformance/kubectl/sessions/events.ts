import type { Session } from '../session.ts'

export default {
  topic: 'events',
  steps: [
    'kubectl create cm a; kubectl create cm b',
    {
      run: `for i in 1 2 3; do o=$([ $i = 3 ] && echo b || echo a); t=$([ $i = 2 ] && echo Warning || echo Normal); cat <<END | kubectl create -f -
apiVersion: v1
kind: Event
metadata: {name: e$i, namespace: $NS}
involvedObject: {apiVersion: v1, kind: ConfigMap, name: $o, namespace: $NS}
reason: Tested$i
message: message $i
type: $t
count: $i
firstTimestamp: 2026-01-0\${i}T00:00:00Z
lastTimestamp: 2026-01-0\${i}T00:00:00Z
source: {component: test}
END
done`,
    },
    'kubectl get events',
    'kubectl get events --sort-by=.count -o name',
    'kubectl get events -o wide',
    'kubectl get events --field-selector type=Warning',
    'kubectl get events --field-selector involvedObject.name=b -o jsonpath="{.items[*].message}"',
    'kubectl events',
    'kubectl events --for=cm/a',
    'kubectl events --types=Warning',
    'kubectl events -o name',
    'kubectl get events.events.k8s.io e2 -o yaml',
    'kubectl describe cm a',
    {
      run: 'kubectl create -f -',
      stdin:
        'apiVersion: v1\nkind: Event\nmetadata: {name: bad}\ninvolvedObject: {kind: Pod, name: x, namespace: other}\n',
    },
  ],
} satisfies Session
