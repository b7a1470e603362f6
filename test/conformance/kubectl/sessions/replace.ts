import { cm } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'update',
  files: { 'a.yaml': cm('a') },
  steps: [
    'kubectl create -f a.yaml',
    'kubectl replace -f a.yaml',
    { run: 'kubectl replace -f -', stdin: cm('a', { k: 'w' }) },
    'kubectl get cm a -o jsonpath="{.data} {.metadata.annotations}"',
    { run: 'kubectl replace -f -', stdin: cm('none') },
    'kubectl get cm a -o yaml > old.yaml; kubectl label cm a x=y; kubectl replace -f old.yaml',
    'kubectl replace --force -f a.yaml',
    { run: 'kubectl replace --force -f -', stdin: cm('new') },
    'kubectl get cm --show-labels',
    'kubectl replace --save-config -f a.yaml -o yaml',
    { run: 'kubectl replace --dry-run=server -f -', stdin: cm('a', { k: 'dry' }) },
    'kubectl create deploy web --image=nginx; kubectl get deploy web -o json | sed "s/\\"replicas\\": 1/\\"replicas\\": 3/" | kubectl replace -f -',
    `kubectl get deploy web -o json | python3 -c 'import json,sys; d=json.load(sys.stdin); d["status"]={"replicas":3,"readyReplicas":2}; print(json.dumps(d))' | kubectl replace --subresource=status -f -`,
    'kubectl get deploy web',
    `kubectl get deploy web -o json | python3 -c 'import json,sys; d=json.load(sys.stdin); d["spec"]["selector"]["matchLabels"]={"a":"b"}; print(json.dumps(d))' | kubectl replace -f -`,
  ],
} satisfies Session
