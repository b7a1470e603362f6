import { cm, deployment } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'apply',
  files: { 'web.yaml': deployment('web'), 'bare.yaml': cm('bare') },
  steps: [
    'kubectl apply -f web.yaml',
    'kubectl apply -f web.yaml',
    'kubectl get deploy web -o yaml --show-managed-fields',
    'sed -i "s/nginx:1.25/nginx:1.26/" web.yaml; kubectl apply -f web.yaml',
    'kubectl apply view-last-applied deploy/web',
    'kubectl apply view-last-applied deploy web -o json | head -5',
    'kubectl scale deploy web --replicas=5; kubectl apply -f web.yaml; kubectl get deploy web -o jsonpath="{.spec.replicas}"',
    'sed -i "/replicas:/d" web.yaml; kubectl apply -f web.yaml; kubectl get deploy web -o jsonpath="{.spec.replicas}"',
    'sed -i "s/    app: web/    app: web\\n    extra: yes1/" web.yaml; kubectl apply -f web.yaml',
    'kubectl create cm made --from-literal=a=1',
    { run: 'kubectl apply -f -', stdin: cm('made', { a: '2' }) },
    { run: 'kubectl apply -f -', stdin: cm('made', { b: '2' }) },
    'kubectl get cm made -o jsonpath="{.data}"',
    'kubectl create cm bare; kubectl apply set-last-applied -f bare.yaml',
    'kubectl apply set-last-applied -f bare.yaml --create-annotation',
    'kubectl apply -f bare.yaml -o yaml',
    { run: 'kubectl apply -f - --dry-run=client', stdin: cm('bare', { k: 'z' }) + '---\n' + cm('fresh') },
    { run: 'kubectl apply -f - --dry-run=server', stdin: cm('bare', { k: 'z' }) + '---\n' + cm('fresh') },
    { run: 'kubectl apply -f - --overwrite=false', stdin: cm('bare', { k: 'q' }) },
    'kubectl apply -f',
    'kubectl apply',
  ],
} satisfies Session
