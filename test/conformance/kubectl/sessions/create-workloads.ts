import type { Session } from '../session.ts'

export default {
  topic: 'create',
  normalise: [[/(controller-uid|batch.kubernetes.io\/controller-uid): \S+/g, '$1: <uid>']],
  steps: [
    'kubectl create deployment web --image=nginx:1.25 --replicas=3 --port=80',
    'kubectl get deploy web -o yaml',
    'kubectl create deployment two --image=a:1 --image=b:2 -o name',
    'kubectl create deployment web --image=x',
    'kubectl create deployment dry --image=nginx --dry-run=server -o yaml',
    'kubectl create job once --image=busybox -- sh -c "echo hi"',
    'kubectl get job once -o yaml',
    'kubectl create cronjob tick --image=busybox --schedule="*/1 * * * *" -- date',
    'kubectl create job manual --from=cronjob/tick',
    "kubectl get job manual -o jsonpath='{.metadata.annotations} {.metadata.ownerReferences[0].kind} {.spec.template.spec.containers[0].command}'",
    'kubectl create cronjob bad --image=busybox --schedule="not a schedule"',
    'kubectl run one --image=nginx --labels=a=b --env=X=1 --port=80',
    'kubectl get pod one -o yaml',
    'kubectl run two --image=nginx --restart=Never --dry-run=client -o yaml -- echo hi',
    'kubectl run three --image=nginx --expose --port=8080',
    'kubectl get pods,svc',
    'kubectl run Bad_Name --image=nginx',
  ],
} satisfies Session
