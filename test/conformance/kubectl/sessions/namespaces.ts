import type { Session } from '../session.ts'

export default {
  topic: 'namespaces',
  steps: [
    'kubectl create ns k-extra',
    'kubectl create ns k-extra',
    'kubectl get ns k-extra',
    'kubectl get ns k-extra -o yaml',
    'kubectl create cm a -n k-extra',
    'kubectl delete ns k-extra --wait=false',
    'kubectl get ns k-extra',
    'kubectl create cm b -n k-extra',
    'kubectl get cm -n k-extra -o name',
    'kubectl delete ns k-extra --timeout=3s',
    `kubectl get ns k-extra -o json | python3 -c 'import json,sys; d=json.load(sys.stdin); d["spec"]["finalizers"]=[]; print(json.dumps(d))' | kubectl replace --raw /api/v1/namespaces/k-extra/finalize -f - | grep -o '"phase":"[^"]*"'`,
    'kubectl get ns k-extra',
    'kubectl delete ns default',
    'kubectl delete ns kube-system',
    'kubectl create ns Bad_Name',
    'kubectl label ns $NS a=b; kubectl label ns $NS kubernetes.io/metadata.name=x --overwrite; kubectl get ns $NS --show-labels',
  ],
} satisfies Session
