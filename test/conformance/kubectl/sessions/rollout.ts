import { deployment } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'rollout',
  files: { 'web.yaml': deployment('web') },
  steps: [
    'kubectl apply -f web.yaml',
    'kubectl rollout status deploy/web --timeout=3s',
    'kubectl rollout status deploy/web --watch=false',
    `kubectl patch deploy web --subresource=status --type=merge -p '{"status":{"observedGeneration":1,"replicas":2,"updatedReplicas":1}}'`,
    'kubectl rollout status deploy/web --watch=false',
    `(sleep 1; kubectl patch deploy web --subresource=status --type=merge -p '{"status":{"updatedReplicas":2,"readyReplicas":2,"availableReplicas":1}}'; sleep 0.5; kubectl patch deploy web --subresource=status --type=merge -p '{"status":{"availableReplicas":2}}') >/dev/null & kubectl rollout status deploy/web --timeout=20s; wait`,
    'kubectl rollout history deploy/web',
    'kubectl rollout pause deploy/web',
    'kubectl rollout pause deploy/web',
    'kubectl rollout resume deploy/web',
    'kubectl rollout resume deploy/web',
    "kubectl rollout restart deploy/web; kubectl get deploy web -o jsonpath='{.spec.template.metadata.annotations}'",
    `uid=$(kubectl get deploy web -o jsonpath='{.metadata.uid}'); for r in 1 2; do printf '{"apiVersion":"apps/v1","kind":"ReplicaSet","metadata":{"name":"web-%s","labels":{"app":"web","pod-template-hash":"h%s"},"annotations":{"deployment.kubernetes.io/revision":"%s","kubernetes.io/change-cause":"cause %s"},"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"%s","controller":true}]},"spec":{"replicas":0,"selector":{"matchLabels":{"app":"web","pod-template-hash":"h%s"}},"template":{"metadata":{"labels":{"app":"web","pod-template-hash":"h%s"}},"spec":{"containers":[{"name":"web","image":"nginx:1.2%s"}]}}}}' $r $r $r $r $uid $r $r $r | kubectl create -f -; done`,
    'kubectl rollout history deploy/web',
    'kubectl rollout history deploy/web --revision=1',
    'kubectl rollout undo deploy/web --to-revision=1 --dry-run=server',
    'kubectl rollout undo deploy/web --to-revision=1',
    "kubectl get deploy web -o jsonpath='{.spec.template.spec.containers[0].image} {.metadata.generation}'",
    'kubectl rollout undo deploy/web --to-revision=9',
    'kubectl rollout status deploy/none',
    'kubectl create cm c; kubectl rollout status cm/c',
    'kubectl rollout restart cm/c',
  ],
} satisfies Session
