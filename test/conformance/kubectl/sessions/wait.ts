import type { Session } from '../session.ts'

export default {
  topic: 'wait',
  steps: [
    'kubectl create deploy web --image=nginx; kubectl create deploy api --image=nginx',
    'kubectl wait --for=condition=Available deploy/web --timeout=3s',
    `(sleep 1; kubectl patch deploy web --subresource=status -p '{"status":{"conditions":[{"type":"Available","status":"True"}]}}') >/dev/null & kubectl wait --for=condition=Available deploy/web --timeout=15s; wait`,
    'kubectl wait --for=condition=available=true deploy web --timeout=5s',
    'kubectl wait --for=condition=Available=False deploy web --timeout=3s',
    `(sleep 1; kubectl scale deploy web --replicas=3) >/dev/null & kubectl wait --for=jsonpath='{.spec.replicas}'=3 deploy/web --timeout=15s; wait`,
    `kubectl wait --for=jsonpath='{.status.none}' deploy/web --timeout=3s`,
    '(sleep 1; kubectl delete deploy api) >/dev/null & kubectl wait --for=delete deploy/api --timeout=15s; wait',
    'kubectl wait --for=delete deploy/api --timeout=5s',
    '(sleep 1; kubectl create cm late) >/dev/null & kubectl wait --for=create cm/late --timeout=15s; wait',
    'kubectl wait --for=condition=Available deploy/none --timeout=3s',
    'kubectl wait --for=condition=Available deploy --all --timeout=5s',
    'kubectl wait --for=condition=Ready pods -l none=none --timeout=3s',
    'kubectl wait --for=delete pods -l none=none --timeout=3s',
    'kubectl wait --for=bogus deploy/web',
    'kubectl wait --for=condition=Available deploy/web --timeout=0',
    'kubectl create cm x1; kubectl create cm x2; kubectl label cm x1 x2 del=me >/dev/null; (sleep 1; kubectl delete cm x1 x2) >/dev/null & kubectl wait --for=delete cm -l del=me --timeout=15s; wait',
  ],
} satisfies Session
