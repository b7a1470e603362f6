import { cm } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'get',
  steps: [
    {
      run: 'kubectl apply -f -',
      stdin: [
        cm('a', { k: 'v', n: '1' }, { tier: 'front' }),
        cm('b', { k: 'w' }, { tier: 'back', app: 'x' }),
        cm('c'),
      ].join('---\n'),
    },
    'kubectl get cm',
    'kubectl get configmaps a b',
    'kubectl get cm/a configmap/c',
    'kubectl get cm -o wide',
    'kubectl get cm -o name',
    'kubectl get cm a -o yaml',
    'kubectl get cm b -o json',
    'kubectl get cm -o yaml',
    'kubectl get cm a -o jsonpath=\'{.data.k}{"\\n"}\'',
    'kubectl get cm -o jsonpath=\'{range .items[*]}{.metadata.name}={.data.k}{"\\n"}{end}\'',
    'kubectl get cm -o jsonpath=\'{.items[?(@.data.k=="w")].metadata.name}\'',
    'kubectl get cm -o go-template=\'{{range .items}}{{.metadata.name}} {{len .data}}{{"\\n"}}{{end}}\'',
    'kubectl get cm -o custom-columns=NAME:.metadata.name,KEY:.data.k,NONE:.data.none',
    'kubectl get cm --no-headers',
    'kubectl get cm --show-labels',
    'kubectl get cm -L tier,app',
    'kubectl get cm --show-kind',
    'kubectl get cm a -o yaml --show-managed-fields',
    'kubectl get cm --ignore-not-found none',
    'kubectl get secrets',
  ],
} satisfies Session
