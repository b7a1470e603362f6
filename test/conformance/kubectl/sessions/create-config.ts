import type { Session } from '../session.ts'

export default {
  topic: 'create',
  files: {
    'app.conf': 'port = 80\nname = web\n',
    'bin.dat': '\u0001\u0000x',
    'vars.env': '# vars\nA=1\nB=two words\n',
    'dir/one': '1',
    'dir/two': '2',
  },
  steps: [
    'kubectl create configmap lit --from-literal=a=1 --from-literal=b=two',
    'kubectl create configmap file --from-file=app.conf --from-file=other=bin.dat',
    'kubectl create configmap env --from-env-file=vars.env',
    'kubectl create configmap dir --from-file=dir',
    'kubectl get cm lit file env dir -o yaml',
    'kubectl create configmap lit',
    'kubectl create configmap x --from-literal=a=1 --dry-run=client -o yaml',
    'kubectl create configmap x --from-literal=a=1 --dry-run=server -o yaml',
    'kubectl create configmap y --from-literal=a=1 --save-config -o yaml',
    'kubectl create secret generic s --from-literal=user=me --from-file=app.conf',
    'kubectl create secret docker-registry reg --docker-server=r.example.com --docker-username=u --docker-password=p',
    'kubectl create secret generic t --type=example.com/t --from-literal=a=b',
    'kubectl get secrets',
    'kubectl get secret s reg -o yaml',
    'kubectl create configmap z --from-literal=bad',
    'kubectl create configmap z --from-literal=in/valid=1',
    'kubectl create configmap hash --from-literal=a=1 --append-hash -o name',
  ],
} satisfies Session
