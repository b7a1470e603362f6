import { deployment, pod } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'errors',
  steps: [
    { run: 'kubectl apply -f -', stdin: `${deployment('web').replace('replicas: 2', 'replicas: 2\n  typo: 1')}` },
    {
      run: 'kubectl apply --validate=strict -f -',
      stdin: `${deployment('web').replace('image:', 'imagine: 1\n        image:')}`,
    },
    {
      run: 'kubectl create --validate=strict -f -',
      stdin: `${deployment('web').replace('replicas: 2', 'replicas: 2\n  replicas: 3')}`,
    },
    {
      run: 'kubectl create --validate=warn -f -',
      stdin: `${deployment('web').replace('replicas: 2', 'replicas: 2\n  typo: 1')}`,
    },
    {
      run: 'kubectl create --validate=ignore -f -',
      stdin: `${deployment('ign').replace('replicas: 2', 'replicas: 2\n  typo: 1')}`,
    },
    {
      run: 'kubectl create --validate=false -f -',
      stdin: `${deployment('fls').replace('replicas: 2', 'replicas: two')}`,
    },
    { run: 'kubectl apply -f -', stdin: `${deployment('str').replace('replicas: 2', 'replicas: "2"')}` },
    { run: 'kubectl apply -f -', stdin: `${deployment('neg').replace('replicas: 2', 'replicas: -1')}` },
    {
      run: 'kubectl apply -f -',
      stdin: `${deployment('sel').replace('      app: sel\n  template', '      app: other\n  template')}`,
    },
    { run: 'kubectl apply -f -', stdin: pod('nocont').replace(/ {2}containers:[^]*/, '  containers: []\n') },
    { run: 'kubectl apply -f -', stdin: pod('twice').replace(/( {2}- name: web\n {4}image: nginx:1.25\n)/, '$1$1') },
    {
      run: 'kubectl apply -f -',
      stdin: 'apiVersion: v1\nkind: Service\nmetadata:\n  name: 9lives\nspec:\n  ports: [{port: 70000}]\n',
    },
    {
      run: 'kubectl apply -f -',
      stdin: 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: lab\n  labels:\n    "bad key!": x\n',
    },
    'kubectl set image deploy/web none=x',
    `kubectl patch deploy web -p '{"spec":{"selector":{"matchLabels":{"app":"x"}}}}'`,
    `kubectl patch deploy web -p '{"spec":{"replicas":"many"}}'`,
    `kubectl patch deploy web --type=json -p '[{"op":"replace","path":"/spec/nothing/x","value":1}]'`,
    `kubectl patch deploy web --type=merge -p '{not json'`,
  ],
} satisfies Session
