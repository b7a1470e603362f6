import type { Session } from '../session.ts'

export default {
  topic: 'update',
  normalise: [[/was \d+/g, 'was <rv>']],
  steps: [
    'kubectl create deploy web --image=nginx; kubectl create deploy api --image=nginx',
    'kubectl scale deploy web --replicas=3',
    'kubectl scale deploy web --replicas=3',
    'kubectl scale deploy web api --replicas=2',
    'kubectl scale deploy --all --replicas=1',
    'kubectl scale deploy web --current-replicas=9 --replicas=4',
    'kubectl scale deploy web --current-replicas=1 --replicas=4',
    'kubectl get deploy web --subresource=scale',
    'kubectl get deploy web --subresource=scale -o yaml',
    'kubectl scale deploy none --replicas=1',
    'kubectl scale deploy web --replicas=-2',
    'kubectl create cm c; kubectl scale cm c --replicas=1',
    'kubectl scale deploy web --replicas=7 --dry-run=server',
    'kubectl scale deploy web --replicas=7 --resource-version=1',
    'kubectl autoscale deploy web --min=2 --max=5 --cpu-percent=70',
    'kubectl autoscale deploy web --min=2 --max=5',
    'kubectl autoscale deploy api --min=3 --max=1',
    'kubectl get hpa',
    'kubectl get hpa web -o yaml',
    'kubectl get deploy',
  ],
} satisfies Session
