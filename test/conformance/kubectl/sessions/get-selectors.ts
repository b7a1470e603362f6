import { cm, pod } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'get',
  steps: [
    {
      run: 'kubectl apply -f -',
      stdin:
        ['p1', 'p2', 'p3']
          .map((n, i) =>
            pod(n, { labels: { app: n, odd: `y${i % 2}`, set: 'get-selectors' }, ...(i ? { node: `n${i}` } : {}) }),
          )
          .join('---\n') +
        '---\n' +
        cm('c1', { k: 'v' }, { set: 'get-selectors', odd: 'y1' }),
    },
    'kubectl get pods -l odd=y0',
    'kubectl get pods -l "odd in (y0,y1),app!=p1"',
    'kubectl get pods -l "!odd"',
    'kubectl get pods --field-selector spec.nodeName=n1',
    'kubectl get pods --field-selector metadata.name!=p1,status.phase=Pending',
    'kubectl get pods,cm -l odd=y1',
    'kubectl get pods -A -l set=get-selectors',
    'kubectl get cm,pods -A -l set=get-selectors -o name',
    'kubectl get pods --sort-by=.spec.nodeName -o name',
    'kubectl get pods --sort-by=.metadata.name --no-headers',
    'kubectl get all -l set=get-selectors',
    'kubectl get pods --field-selector spec.nope=1',
    'kubectl get pods -l "a=(b"',
    'kubectl get pods --sort-by=.none',
    'kubectl get cm --field-selector data.k=v',
  ],
} satisfies Session
