import { rootCAConfigMap } from '../bootstrap/namespace-defaults.ts'
import { volumeProvisioner } from '../controllers/volumes/provisioner.ts'
import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import type { ApiObject, Draft } from '../framework/objects.ts'
import type { Api } from '../framework/resources.ts'
import { COREDNS_CONFIG, COREDNS_DEPLOYMENT, dnsService } from './coredns.ts'

const LOCAL_PATH = 'rancher.io/local-path'

/** Creates CoreDNS and the default StorageClass of a kind cluster. */
export function kindAddOns(context: ClusterContext): void {
  context.onBootstrap(async () => {
    await createUnlessExists(context.api('storageclasses'), {
      metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
      provisioner: LOCAL_PATH,
      volumeBindingMode: 'WaitForFirstConsumer',
    })
    await createUnlessExists(context.api('serviceaccounts', 'kube-system'), { metadata: { name: 'coredns' } })
    // Create the ConfigMaps before the Deployment. The CoreDNS pods mount both ConfigMaps, and would otherwise report
    // FailedMount.
    for (const configMap of [rootCAConfigMap(context), COREDNS_CONFIG])
      await createUnlessExists(context.api('configmaps', 'kube-system'), configMap)
    await createUnlessExists(context.api('deployments', 'kube-system'), COREDNS_DEPLOYMENT)
    const services = context.api('services', 'kube-system')
    // Try kind's usual cluster IP first. If it is in use or outside the Service range, the first call fails with 422
    // and the second call lets the API server allocate an address.
    await createUnlessExists(services, dnsService('10.96.0.10')).catch(ignoreStatus(422))
    await createUnlessExists(services, dnsService(''))
  })
}

/** Provisions the volumes of kind's StorageClass. */
export function localPathProvisioner(context: ClusterContext): void {
  volumeProvisioner(context, LOCAL_PATH)
}

/**
 * Creates the object unless a GET finds it. Ignoring a 409 would not be enough, because creating an existing Service
 * fails with a cluster IP error instead.
 */
async function createUnlessExists<T extends ApiObject>(api: Api<T>, object: Draft<T>): Promise<void> {
  if (!(await api.get(object.metadata.name!).catch(ignoreStatus(404)))) await api.create(object)
}
