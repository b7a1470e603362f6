import { validateOptions } from '../lib/validate.ts'
import { withoutUserInfo } from '../protocol/user-info.ts'
import { KUBECONFIG_RULES, type KubeconfigOptions, checkSource } from './connect-options.ts'
import { parseInlineKubeconfig } from './kubeconfig/inline.ts'
import { existingKubeconfigFiles, findEntry, namespaceOf, readKubeconfigs } from './kubeconfig/load.ts'

/** A context of a kubeconfig, without its credentials. */
export interface ContextInfo {
  /** The value for the `context` option of `connect()`. */
  readonly name: string
  /** The API server's URL, or `undefined` if the kubeconfig lacks the context's cluster. */
  readonly server: string | undefined
  /** The context's namespace, or `default` if it sets none. */
  readonly namespace: string
  /** Whether `connect()` selects this context with the same options. */
  readonly isCurrent: boolean
}

/**
 * Lists a kubeconfig's contexts by name, as `kubectl config get-contexts` does. It sends no request, runs no plugin and
 * reads no file that the kubeconfig refers to. If no default kubeconfig exists, the list is empty.
 *
 * @throws Error with the code `ERR_KUBECONFIG_NOT_FOUND` if the file `kubeconfig` is missing, or
 * `ERR_KUBECONFIG_INVALID` if the kubeconfig cannot be loaded
 * @example
 * ```ts
 * for (const { name, isCurrent } of listContexts()) console.log(isCurrent ? '*' : ' ', name)
 * ```
 */
export function listContexts(options: KubeconfigOptions = {}): ContextInfo[] {
  if (typeof options !== 'object' || options === null) {
    throw new TypeError('listContexts: expected an options object, such as { kubeconfig: path }')
  }
  const { kubeconfig, config, trusted = false, context } = validateOptions('listContexts', options, KUBECONFIG_RULES)
  checkSource('listContexts', options)
  const { contexts, clusters, currentContext } =
    config === undefined
      ? readKubeconfigs(kubeconfig ? [kubeconfig] : existingKubeconfigFiles())
      : parseInlineKubeconfig('listContexts', config, trusted)
  // Reversed, so that the first entry of a name wins.
  const byName = new Map(contexts.toReversed().map(({ name, value }) => [name, value]))
  return [...byName.keys()].sort().map((name) => {
    const value = byName.get(name)!
    const server = findEntry(clusters, value.cluster)?.value.server
    return {
      name,
      server: server ? withoutUserInfo(String(server)) : undefined,
      namespace: namespaceOf(value),
      isCurrent: name === (context || currentContext),
    }
  })
}
