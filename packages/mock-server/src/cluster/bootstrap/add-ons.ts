import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import { API_SERVER_IMAGE } from '../kubelet/images.ts'

/** Creates the objects that tools expect in any cluster: a default StorageClass and a running pod in kube-system. */
export function addOns(context: ClusterContext): void {
  context.onBootstrap(async () => {
    await context
      .api('storageclasses')
      .create({
        metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
        provisioner: 'freshread.dev/memory',
        allowVolumeExpansion: true,
      })
      .catch(ignoreStatus(409))
    const {
      items: [node],
    } = await context.api('nodes').list().all()
    if (!node) return
    const { name: nodeName, uid } = node.metadata
    // Create kube-apiserver as a mirror pod, as kubeadm does. A mirror pod does not block `kubectl drain`. It also
    // needs no Deployment or DaemonSet, which would show up in tests that list workloads.
    await context
      .api('pods', 'kube-system')
      .create({
        metadata: {
          name: `kube-apiserver-${nodeName}`,
          labels: { component: 'kube-apiserver', tier: 'control-plane' },
          annotations: { 'kubernetes.io/config.mirror': 'freshread' },
          ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: nodeName, uid, controller: true }],
        },
        spec: {
          nodeName,
          hostNetwork: true,
          tolerations: [{ operator: 'Exists' }],
          containers: [
            {
              name: 'kube-apiserver',
              image: `${API_SERVER_IMAGE}:${node.status.nodeInfo?.kubeletVersion.split('+')[0]}`,
            },
          ],
        },
      })
      .catch(ignoreStatus(409))
  })
}
