import { decodeBase64 } from '../../lib/go/base64.ts'
import type { ClusterContext } from '../framework/component.ts'
import { keyOf, type Pod } from '../framework/objects.ts'
import type { ResourceTypes } from '../framework/resources.ts'
import type { Warnings } from '../warnings.ts'
import { toBytes } from './runtime/bytes.ts'

export const REFERENCED_RESOURCES = ['configmaps', 'secrets', 'persistentvolumeclaims'] as const

type ReferencedResource = (typeof REFERENCED_RESOURCES)[number]

export interface Reference {
  readonly name?: string | undefined
  readonly optional?: boolean | undefined
}

/** Reads the objects that one pod refers to, and records their names so that a change to one of them triggers a pod sync. */
export class PodReferences {
  readonly #context: ClusterContext
  readonly #namespace: string
  readonly #podKey: string
  readonly #warnings: Warnings
  readonly #used = new Set<string>()

  constructor(context: ClusterContext, pod: Pod, warnings: Warnings) {
    this.#context = context
    this.#namespace = pod.metadata.namespace ?? ''
    this.#podKey = keyOf(pod)
    this.#warnings = warnings
  }

  uses(resource: ReferencedResource, name: string): boolean {
    return this.#used.has(`${resource}/${name}`)
  }

  /** Returns a referenced object. If it is missing and not optional, calls `reportMissing`, which may throw. */
  get<R extends ReferencedResource>(resource: R, { name = '', optional }: Reference): ResourceTypes[R] | undefined {
    this.#used.add(`${resource}/${name}`)
    const object = this.#context.informer(resource).store.get(name, this.#namespace)
    if (!object && !optional) this.reportMissing(resource, name, `${resource.slice(0, -1)} "${name}" not found`)
    return object
  }

  /**
   * Handles a missing object or key, normally by throwing. In `chart` mode (for testing Helm charts), a missing
   * ConfigMap, Secret or key causes only a warning. That mode skips container commands, and a skipped command might
   * have created the missing data.
   *
   * @throws Error with `message`, if the pod must wait
   */
  reportMissing(resource: ReferencedResource, name: string | undefined, message: string): void {
    if (this.#context.options.mode !== 'chart' || resource === 'persistentvolumeclaims') throw new Error(message)
    this.#warnings.once(
      [resource, this.#namespace, name],
      `Pod ${this.#podKey}: ${message}. Chart mode starts it anyway; check that one of the chart's programs creates it`,
    )
  }

  configMapFiles(reference: Reference): Map<string, Uint8Array> {
    const { data, binaryData } = this.get('configmaps', reference) ?? {}
    return new Map([...decodeValues(data, toBytes), ...decodeValues(binaryData, decodeBase64)])
  }

  secretFiles(reference: Reference): Map<string, Uint8Array> {
    return new Map(decodeValues(this.get('secrets', reference)?.data, decodeBase64))
  }
}

function decodeValues(
  data: Record<string, string | null> | undefined,
  decode: (value: string) => Uint8Array,
): [string, Uint8Array][] {
  return Object.entries(data ?? {}).map(([key, value]) => [key, decode(value ?? '')])
}
