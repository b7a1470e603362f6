import { cm, pod } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'create',
  files: {
    'many.yaml': `${cm('m1')}---\n${cm('m2')}---\n${pod('m3')}`,
    'list.json': JSON.stringify({
      apiVersion: 'v1',
      kind: 'List',
      items: ['l1', 'l2'].map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })),
    }),
    'dir/a.yaml': cm('d1'),
    'dir/sub/b.yaml': cm('d2'),
    'dir/readme.txt': 'no manifest',
  },
  steps: [
    'kubectl create -f many.yaml',
    'kubectl create -f many.yaml',
    'kubectl create -f list.json',
    {
      run: 'kubectl create -f - -o name | sed "s/gen-.*/gen-NAME/"',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  generateName: gen-\n',
    },
    { run: 'kubectl apply -f -', stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  generateName: gen-\n' },
    'kubectl create -f dir',
    'kubectl create -f dir -R',
    'kubectl get cm -o name | grep -v gen-',
    'kubectl get -f many.yaml',
    'kubectl delete -f many.yaml',
    'kubectl delete -f many.yaml --ignore-not-found',
    { run: 'kubectl create -f -', stdin: 'kind: ConfigMap\nmetadata:\n  name: x\n' },
    { run: 'kubectl create -f -', stdin: 'apiVersion: v1\nkind: Nothing\nmetadata:\n  name: x\n' },
    { run: 'kubectl create -f -', stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: [bad\n' },
    { run: 'kubectl create -f -', stdin: 'apiVersion: v1\nkind: ConfigMap\n' },
    {
      run: 'kubectl create -f -',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\n  namespace: other\n',
    },
    {
      run: 'kubectl create -n $NS -f -',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\n  namespace: other\n',
    },
    { run: 'kubectl create -f -', stdin: '' },
    'kubectl create -f none.yaml',
  ],
} satisfies Session
