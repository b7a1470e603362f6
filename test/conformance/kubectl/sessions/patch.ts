import { deployment } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'update',
  files: { 'web.yaml': deployment('web'), 'p.yaml': 'spec:\n  minReadySeconds: 5\n' },
  steps: [
    'kubectl apply -f web.yaml',
    `kubectl patch deploy web -p '{"spec":{"replicas":3}}'`,
    `kubectl patch deploy web -p '{"spec":{"replicas":3}}'`,
    `kubectl patch deploy web -p '{"spec":{"template":{"spec":{"containers":[{"name":"side","image":"s:1"}]}}}}' -o jsonpath='{.spec.template.spec.containers[*].name}'`,
    `kubectl patch deploy web -p '{"spec":{"template":{"spec":{"containers":[{"name":"side","$patch":"delete"}]}}}}' -o jsonpath='{.spec.template.spec.containers[*].name}'`,
    `kubectl patch deploy web --type=merge -p '{"metadata":{"labels":{"x":"y","app":null}}}' -o jsonpath='{.metadata.labels}'`,
    `kubectl patch deploy web --type=json -p '[{"op":"replace","path":"/spec/replicas","value":1},{"op":"add","path":"/metadata/annotations/a~1b","value":"c"}]' -o jsonpath='{.spec.replicas} {.metadata.annotations.a/b}'`,
    'kubectl patch deploy web --patch-file p.yaml',
    `kubectl patch -f web.yaml -p '{"spec":{"paused":true}}'`,
    `kubectl patch deploy web --subresource=status --type=merge -p '{"status":{"replicas":1}}'`,
    `kubectl patch deploy web --subresource=scale --type=merge -p '{"spec":{"replicas":6}}'`,
    `kubectl patch deploy web --dry-run=server -p '{"spec":{"replicas":9}}' -o jsonpath='{.spec.replicas}'`,
    `kubectl patch deploy web --dry-run=client -p '{"spec":{"replicas":9}}'`,
    `kubectl patch --local -f web.yaml -p '{"spec":{"replicas":9}}' -o jsonpath='{.spec.replicas}'`,
    'kubectl get deploy web -o yaml --show-managed-fields',
    `kubectl patch deploy web --type=json -p '[{"op":"test","path":"/spec/replicas","value":77}]'`,
    `kubectl patch deploy web --type=json -p '[{"op":"remove","path":"/spec/none"}]'`,
    `kubectl patch deploy web --type=bogus -p '{}'`,
    `kubectl patch deploy web --type=merge -p '{"metadata":{"resourceVersion":"1"},"spec":{"replicas":2}}'`,
    `kubectl patch deploy web --type=merge -p '{"metadata":{"name":"other"}}'`,
    `kubectl patch deploy web --subresource=none -p '{}'`,
  ],
} satisfies Session
