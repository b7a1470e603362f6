import { node, pod } from '../manifests.ts'
import type { Session } from '../session.ts'

export default {
  topic: 'nodes',
  steps: [
    {
      run: 'kubectl apply -f -',
      stdin:
        node('k-n1', { set: 'k-nodes', 'node-role.kubernetes.io/worker': '' }) +
        '---\n' +
        node('k-n2', { set: 'k-nodes' }),
    },
    'kubectl get nodes -l set=k-nodes',
    'kubectl get nodes -l set=k-nodes -o wide',
    `kubectl patch node k-n1 --subresource=status -p '{"status":{"conditions":[{"type":"Ready","status":"True"}],"capacity":{"cpu":"4","memory":"8Gi","pods":"110"},"addresses":[{"type":"InternalIP","address":"192.0.2.1"}],"nodeInfo":{"kubeletVersion":"v1.37.0","osImage":"Linux","kernelVersion":"6","containerRuntimeVersion":"containerd://2","machineID":"","systemUUID":"","bootID":"","kubeProxyVersion":"","operatingSystem":"linux","architecture":"amd64"}}}'`,
    'kubectl get node k-n1 -o wide',
    'kubectl taint node k-n1 key=value:NoSchedule',
    'kubectl taint node k-n1 key=value:NoSchedule',
    'kubectl taint node k-n1 key=other:NoSchedule --overwrite',
    'kubectl taint nodes -l set=k-nodes more:NoExecute',
    'kubectl get nodes -l set=k-nodes -o jsonpath=\'{range .items[*]}{.spec.taints}{"\\n"}{end}\'',
    'kubectl taint node k-n1 key:NoSchedule-',
    'kubectl taint node k-n1 key:NoSchedule-',
    'kubectl taint node k-n1 bad=x:Sometimes',
    'kubectl cordon k-n1',
    'kubectl cordon k-n1',
    'kubectl get nodes -l set=k-nodes',
    'kubectl uncordon k-n1',
    'kubectl describe node k-n1',
    { run: 'kubectl apply -f -', stdin: pod('onode', { node: 'k-n2', grace: 0 }) },
    'kubectl drain k-n2',
    'kubectl drain k-n2 --force --grace-period=0 --timeout=10s',
    'kubectl get pods',
    'kubectl get node k-n2',
    'kubectl cordon none',
    'kubectl delete node k-n1 k-n2',
  ],
} satisfies Session
