import type { Session } from '../session.ts'

export default {
  topic: 'auth',
  steps: [
    'kubectl auth can-i get pods',
    'kubectl auth can-i "*" "*"',
    'kubectl auth can-i create deployments.apps -n default -q',
    'kubectl auth can-i get /healthz',
    'kubectl auth can-i get nothings',
    'kubectl auth can-i get pods/log --subresource=log',
    'kubectl auth can-i --list',
    'kubectl auth whoami',
    'kubectl auth whoami -o yaml',
    'kubectl auth whoami --as=jane --as-group=dev',
    'kubectl auth can-i get pods --as=system:serviceaccount:default:none',
    {
      run: 'kubectl auth reconcile -f -',
      stdin:
        'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: r, namespace: k-auth}\nrules: [{apiGroups: [""], resources: [pods], verbs: [get]}]\n',
    },
    {
      run: 'kubectl auth reconcile -f -',
      stdin:
        'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: r, namespace: k-auth}\nrules: [{apiGroups: [""], resources: [pods], verbs: [list]}]\n',
    },
    'kubectl get role r -o jsonpath="{.rules}"',
    {
      run: 'kubectl create -f - -o yaml',
      stdin:
        'apiVersion: authorization.k8s.io/v1\nkind: SubjectAccessReview\nspec: {user: jane, resourceAttributes: {verb: get, resource: pods}}\n',
    },
  ],
} satisfies Session
