import type { Session } from '../session.ts'

export default {
  topic: 'discovery',
  steps: [
    'kubectl api-resources | grep -v example.com',
    'kubectl api-resources -o wide | grep -v example.com',
    'kubectl api-resources -o name --sort-by=name | grep -v example.com',
    'kubectl api-resources --api-group=apps',
    'kubectl api-resources --api-group=batch -o wide --no-headers',
    'kubectl api-resources --api-group=none',
    'kubectl api-resources --namespaced=false -o name | grep -v example.com',
    'kubectl api-resources --verbs=list,get --categories=all -o name | grep -v example.com',
    "kubectl api-resources --api-group='' --sort-by=kind",
    'kubectl api-versions | grep -v example.com',
  ],
} satisfies Session
