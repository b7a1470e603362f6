import { deepEqual } from '@freshread/core/apiserver'
import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import type { ApiObject, ConfigMap, Draft } from '../framework/objects.ts'
import { rootCA } from './root-ca.ts'

const ROOT_CA = 'kube-root-ca.crt'
const ANNOTATIONS = {
  'kubernetes.io/description':
    'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the ' +
    'internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.',
}

/** Ensures that every namespace has the `default` ServiceAccount. */
export function defaultServiceAccountController(context: ClusterContext): void {
  const { store } = context.informer('serviceaccounts')
  inEachNamespace(context, 'serviceaccounts', 'default', async (namespace) => {
    if (store.get('default', namespace)) return
    await context
      .api('serviceaccounts', namespace)
      .create({ metadata: { name: 'default' } })
      .catch(ignoreStatus(409))
  })
}

export function rootCAConfigMap(context: ClusterContext): Draft<ConfigMap> & Pick<Required<ConfigMap>, 'data'> {
  return { metadata: { name: ROOT_CA, annotations: ANNOTATIONS }, data: { 'ca.crt': rootCA(context) } }
}

/** Ensures that every namespace has the ConfigMap `kube-root-ca.crt`. */
export function rootCAPublisher(context: ClusterContext): void {
  const { store } = context.informer('configmaps')
  const wanted = rootCAConfigMap(context)
  const { data } = wanted
  inEachNamespace(context, 'configmaps', ROOT_CA, async (namespace) => {
    const api = context.api('configmaps', namespace)
    const current = store.get(ROOT_CA, namespace)
    if (!current) await api.create(wanted)
    else if (!deepEqual(current.data, data)) await api.update({ ...current, data })
  })
}

/**
 * Calls `ensure` for each active namespace. Calls it again whenever the namespace's ConfigMap or ServiceAccount called
 * `name` changes.
 */
function inEachNamespace(
  context: ClusterContext,
  resource: 'configmaps' | 'serviceaccounts',
  name: string,
  ensure: (namespace: string) => Promise<void>,
): void {
  context
    .controller({
      name: `default-${resource}`,
      for: context.informer('namespaces'),
      async reconcile(namespace) {
        if (!namespace.metadata.deletionTimestamp) await ensure(namespace.metadata.name)
      },
    })
    .watches(context.informers.builtIn(resource), ({ metadata }: ApiObject) =>
      metadata.name === name ? [`/${metadata.namespace}`] : [],
    )
}
