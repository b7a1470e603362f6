import { cm, deployment } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'apply',
  files: { 'web.yaml': deployment('web') },
  steps: [
    'kubectl apply --server-side -f web.yaml',
    'kubectl apply --server-side -f web.yaml',
    'kubectl get deploy web -o yaml --show-managed-fields',
    'kubectl scale deploy web --replicas=4',
    'kubectl apply --server-side -f web.yaml',
    'kubectl apply --server-side --force-conflicts -f web.yaml',
    'sed -i "s/nginx:1.25/nginx:1.26/" web.yaml; kubectl apply --server-side --field-manager=other -f web.yaml',
    'kubectl apply --server-side --field-manager=other --force-conflicts -f web.yaml -o jsonpath="{.metadata.managedFields[*].manager}"',
    { run: 'kubectl apply --server-side -f -', stdin: cm('a', { x: '1', z: '1' }) },
    { run: 'kubectl apply --server-side -f -', stdin: cm('a', { x: '1' }) },
    'kubectl get cm a -o jsonpath="{.data}"',
    { run: 'kubectl apply --server-side --dry-run=server -f - -o yaml', stdin: cm('a', { x: '2' }) },
    { run: 'kubectl apply --server-side --dry-run=client -f -', stdin: cm('a', { x: '2' }) },
    { run: 'kubectl apply -f -', stdin: cm('csa', { x: '1', z: '1' }) },
    { run: 'kubectl apply --server-side -f -', stdin: cm('csa', { x: '2' }) },
    'kubectl get cm csa -o yaml --show-managed-fields',
    {
      run: 'kubectl apply --server-side -f -',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: bad\ndatum:\n  a: b\n',
    },
    {
      run: 'kubectl apply --server-side --validate=ignore -f -',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: bad\ndatum:\n  a: b\n',
    },
    {
      run: 'kubectl apply --server-side --validate=warn -f -',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: bad2\ndatum:\n  a: b\n',
    },
  ],
} satisfies Session
