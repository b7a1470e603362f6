import { deployment } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'update',
  files: { 'web.yaml': deployment('web') },
  normalise: [[/\/tmp\/kubectl-edit-\d+\.yaml/g, '/tmp/kubectl-edit.yaml']],
  steps: [
    'kubectl apply -f web.yaml; kubectl create cm c --from-literal=k=v',
    `KUBE_EDITOR="sed -i s/replicas:.2/replicas:\\ 5/" kubectl edit deploy web`,
    'kubectl get deploy web -o jsonpath="{.spec.replicas} {.metadata.generation}"',
    'KUBE_EDITOR=true kubectl edit deploy web',
    `KUBE_EDITOR="sed -i s/k:.v/k:\\ w/" kubectl edit cm c -o json`,
    `KUBE_EDITOR="sed -i s/k:.v/k:\\ w/" kubectl edit cm c`,
    'kubectl get cm c -o jsonpath="{.data} {.metadata.managedFields[*].manager}"',
    `KUBE_EDITOR="sed -i s/nginx:1.25/nginx:1.99/" kubectl edit deploy web --save-config`,
    'kubectl apply view-last-applied deploy web | grep image:',
    `KUBE_EDITOR="sed -i s/^status:.{}/status:\\ {replicas:\\ 2}/" kubectl edit deploy web --subresource=status`,
    'KUBE_EDITOR=true kubectl edit cm none',
    `KUBE_EDITOR="sed -i s/nginx:1.99/nginx:2/" kubectl apply edit-last-applied deploy/web`,
  ],
} satisfies Session
