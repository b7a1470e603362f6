import { ownError } from '../../lib/caller-stack.ts'
import { logWarning } from '../../lib/warnings.ts'
import { namespaceRequired } from '../../api/resource/missing-namespace.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

/** Finds a wait's object in a list. On a client for all namespaces, it picks a namespace once and keeps using it. */
export class ObjectFinder<T extends KubeObject> {
  readonly #resource: ResourceClient<T>
  readonly #name: string
  #namespace: string | undefined

  constructor(resource: ResourceClient<T>, name: string) {
    this.#resource = resource
    this.#name = name
  }

  find(objects: readonly T[]): T | undefined {
    // Filter by name here too, because some aggregated APIs ignore field selectors.
    const named = objects.filter(({ metadata }) => metadata?.name === this.#name)
    const namespaces = named.flatMap(({ metadata }) => metadata?.namespace || [])
    if (this.#resource.namespace || namespaces.length === 0) return named[0]
    this.#namespace ??= this.#assumeNamespace(namespaces)
    return named.find(({ metadata }) => metadata?.namespace === this.#namespace)
  }

  /**
   * Chooses among the namespaces that have an object of this name, and logs a warning. If there are several, it chooses
   * the client's default namespace, or throws if that is not among them.
   */
  #assumeNamespace(found: readonly string[]): string {
    const { client, name: plural } = this.#resource
    const namespace = found.length === 1 ? found[0] : found.find((each) => each === client.namespace)
    const problem = `${namespaceRequired(plural)}. "${this.#name}" exists in ${found.join(', ')}`
    if (!namespace) throw ownError(new TypeError(problem))
    logWarning(client.session, 'assumed namespace', `waitFor: ${problem}; assuming ${namespace}`)
    return namespace
  }
}
