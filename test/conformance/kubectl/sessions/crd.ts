import { crd } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'crd',
  files: { 'crd.yaml': crd('k1.example.com', { plural: 'sprockets', kind: 'Sprocket', short: 'spr' }) },
  steps: [
    'kubectl apply -f crd.yaml',
    'kubectl wait --for=condition=Established crd/sprockets.k1.example.com --timeout=20s',
    {
      run: 'for i in $(seq 50); do kubectl get --raw /apis/k1.example.com/v1 >/dev/null 2>&1 && break; sleep 0.2; done',
      quiet: true,
    },
    'kubectl get crd sprockets.k1.example.com',
    'kubectl get sprockets',
    {
      run: 'kubectl apply -f -',
      stdin: 'apiVersion: k1.example.com/v1\nkind: Sprocket\nmetadata: {name: a}\nspec: {size: 3, replicas: 1}\n',
    },
    {
      run: 'kubectl apply -f -',
      stdin: 'apiVersion: k1.example.com/v1\nkind: Sprocket\nmetadata: {name: a}\nspec: {size: 4, replicas: 1}\n',
    },
    'kubectl get spr',
    'kubectl get sprocket a -o wide',
    'kubectl get sprockets.k1.example.com a -o yaml',
    'kubectl get sprockets.v1.k1.example.com -o name',
    {
      run: 'kubectl apply -f -',
      stdin: 'apiVersion: k1.example.com/v1\nkind: Sprocket\nmetadata: {name: b}\nspec: {size: 30, color: green}\n',
      sortStderr: true,
    },
    {
      run: 'kubectl apply -f -',
      stdin: 'apiVersion: k1.example.com/v1\nkind: Sprocket\nmetadata: {name: b}\nspec: {color: red}\n',
    },
    {
      run: 'kubectl apply -f -',
      stdin: 'apiVersion: k1.example.com/v1\nkind: Sprocket\nmetadata: {name: b}\nspec: {size: 1, typo: x}\n',
    },
    {
      run: 'kubectl create --validate=warn -f -',
      stdin: 'apiVersion: k1.example.com/v1\nkind: Sprocket\nmetadata: {name: b}\nspec: {size: 1, typo: x}\n',
    },
    'kubectl scale sprocket a --replicas=4',
    `kubectl patch sprocket a --type=merge -p '{"spec":{"size":5}}'`,
    `kubectl patch sprocket a -p '{"spec":{"size":6}}'`,
    `kubectl patch sprocket a --type=merge --subresource=status -p '{"status":{"phase":"Ready","conditions":[{"type":"Ready","status":"True"}]}}'`,
    'kubectl get sprockets',
    'kubectl wait --for=condition=Ready sprocket/a --timeout=5s',
    'kubectl describe sprocket a',
    'kubectl label sprocket a x=y; kubectl get sprockets -l x=y -o name',
    'kubectl explain sprocket.spec',
    'kubectl api-resources --api-group=k1.example.com',
    'kubectl delete sprockets --all',
    'kubectl delete crd sprockets.k1.example.com',
    {
      run: 'for i in $(seq 50); do kubectl get --raw /apis/k1.example.com/v1 >/dev/null 2>&1 || break; sleep 0.2; done',
      quiet: true,
    },
    'kubectl get sprockets.k1.example.com',
  ],
} satisfies Session
