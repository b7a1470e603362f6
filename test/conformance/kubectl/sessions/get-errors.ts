import type { Session } from '../session.ts'

export default {
  topic: 'errors',
  steps: [
    'kubectl get cm none',
    'kubectl get cm none1 none2',
    'kubectl get none',
    'kubectl get none.example.com/a',
    'kubectl get cm -n no-such-namespace',
    'kubectl get deploy,none',
    'kubectl get cm -o bogus',
    'kubectl get cm a --field-selector metadata.name=a',
    'kubectl get cm a -l x=y',
    'kubectl get cm/a b',
    'kubectl get -f none.yaml',
    'kubectl get',
    'kubectl get cm -A a',
    'kubectl create cm UPPER',
    'kubectl create cm a/b',
    'kubectl create cm a -n no-such-namespace',
    'kubectl delete cm none',
    'kubectl patch cm none -p "{}"',
    'kubectl describe cm none',
    'kubectl frobnicate',
  ],
} satisfies Session
