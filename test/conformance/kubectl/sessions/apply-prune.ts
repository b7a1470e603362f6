import { cm } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'apply',
  files: { 'dir/a.yaml': cm('a', { k: 'v' }, { app: 'prune' }), 'dir/b.yaml': cm('b', { k: 'v' }, { app: 'prune' }) },
  steps: [
    'kubectl apply -f dir -l app=prune',
    'rm dir/b.yaml; kubectl apply -f dir --prune -l app=prune --prune-allowlist=core/v1/ConfigMap',
    'kubectl get cm -l app=prune',
    'kubectl apply -f dir --prune --all --prune-allowlist=core/v1/ConfigMap --dry-run=server',
    'kubectl create cm untracked; kubectl label cm untracked app=prune',
    'kubectl apply -f dir --prune -l app=prune --prune-allowlist=core/v1/ConfigMap',
    'kubectl get cm -o name',
    'kubectl apply -f dir --prune',
  ],
} satisfies Session
