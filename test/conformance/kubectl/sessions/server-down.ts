import { cm } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'errors',
  files: { 'a.yaml': cm('a') },
  steps: [
    'kubectl --server=http://127.0.0.1:1 get pods',
    'kubectl --server=http://127.0.0.1:1 create cm a',
    { run: 'kubectl --server=http://127.0.0.1:1 apply -f -', stdin: cm('a') },
    'kubectl --server=http://127.0.0.1:1 apply --validate=false -f a.yaml',
    'kubectl --server=http://127.0.0.1:1 version --client -o yaml | grep -c gitVersion',
    'kubectl --server=http://127.0.0.1:1 cluster-info',
    'kubectl --server=http://127.0.0.1:1 get --raw /healthz',
    'kubectl --server=http://127.0.0.1:1 wait --for=delete cm/a --timeout=1s',
    'kubectl create cm up; kubectl get cm up --request-timeout=5s',
    'kubectl get cm --kubeconfig=none',
    'kubectl get cm --context=none',
  ],
} satisfies Session
