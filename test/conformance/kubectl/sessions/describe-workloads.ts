import { deployment, pod } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'describe',
  files: { 'all.yaml': `${pod('p', { node: 'n1' })}---\n${deployment('web')}` },
  normalise: [[/controller-uid=\S+/g, 'controller-uid=<uid>']],
  steps: [
    'kubectl apply -f all.yaml',
    {
      run: `uid=$(kubectl get pod p -o jsonpath='{.metadata.uid}'); cat <<END | kubectl create -f -
apiVersion: v1
kind: Event
metadata: {name: p.1, namespace: $NS}
involvedObject: {apiVersion: v1, kind: Pod, name: p, namespace: $NS, uid: $uid}
reason: Scheduled
message: Successfully assigned p to n1
type: Normal
count: 1
firstTimestamp: 2026-01-01T00:00:00Z
lastTimestamp: 2026-01-01T00:00:00Z
source: {component: scheduler}
END`,
    },
    'kubectl describe pod p',
    'kubectl describe deploy web',
    'kubectl create svc clusterip web --tcp=80:8080; kubectl describe svc web',
    'kubectl create job j --image=busybox -- true; kubectl describe job j',
    'kubectl create cronjob cj --image=busybox --schedule="* * * * *"; kubectl describe cronjob cj',
    'kubectl autoscale deploy web --min=1 --max=3 --cpu-percent=50; kubectl describe hpa web',
    'kubectl describe pods -l app=p --show-events=false',
    'kubectl describe -f all.yaml --show-events=false | grep ^Name:',
    'kubectl describe po,deploy --show-events=false | grep ^Name:',
    'kubectl describe pod p-none',
  ],
} satisfies Session
