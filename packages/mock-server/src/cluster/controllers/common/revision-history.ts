import { controllerOf, controllerReference } from '@freshread/client'
import { deepEqual, parseJSON } from '@freshread/core/apiserver'
import { sortedThroughout } from '../../../lib/go/order.ts'
import type { ClusterContext } from '../../framework/component.ts'
import { hasStatus } from '../../framework/errors.ts'
import type { ControllerRevision, DaemonSet, Pod, StatefulSet } from '../../framework/objects.ts'
import { excess } from './counts.ts'
import { Dependents } from './dependents.ts'
import { deleteObject } from './metadata.ts'
import { nameWithHash, templateHash, type PodTemplate } from './pod-template.ts'
import type { AnyController } from './reconciler.ts'
import { updateStatus } from './status.ts'

export const REVISION_LABEL = 'controller-revision-hash'
const HASH_LABELS = { daemonsets: REVISION_LABEL, statefulsets: 'controller.kubernetes.io/hash' }

type Resource = 'daemonsets' | 'statefulsets'
type Owner = DaemonSet | StatefulSet

export function revisionLabelOf({ metadata }: Pod | ControllerRevision): string | undefined {
  return metadata.labels?.[REVISION_LABEL]
}

export function templateOf({ data }: ControllerRevision): PodTemplate {
  const { $patch: _, ...template } =
    (data as { spec?: { template?: PodTemplate & { $patch?: string } } }).spec?.template ?? {}
  // Drop `creationTimestamp: null`, which revisions from older clusters have, so that equal templates compare as equal.
  const { creationTimestamp: _null, ...metadata } = template.metadata ?? {}
  return { ...template, metadata }
}

/** Stores pod templates as ControllerRevisions, in the form that `kubectl rollout undo` applies. */
export class RevisionHistory {
  readonly #context: ClusterContext
  readonly #resource: Resource
  readonly #revisions: Dependents<Resource, 'controllerrevisions'>

  constructor(context: ClusterContext, controller: AnyController, resource: Resource) {
    this.#context = context
    this.#resource = resource
    this.#revisions = new Dependents(context, controller, {
      owners: resource,
      dependents: 'controllerrevisions',
      selectorOf: ({ spec }) => spec.selector,
    })
  }

  /**
   * Ensures that the latest revision has the owner's template. Also returns the other revisions as `old`, in ascending
   * order of revision number.
   */
  async sync(owner: Owner): Promise<{ latest: ControllerRevision; old: ControllerRevision[] }> {
    const all = await this.#revisions.claim(owner)
    const numbers = new Map<ControllerRevision | undefined, bigint>()
    for (const revision of all) numbers.set(revision, await this.#exactNumber(revision))
    const numberOf = (revision: ControllerRevision | undefined): bigint => numbers.get(revision) ?? 0n
    all.sort((a, b) => Number(numberOf(a) - numberOf(b)))
    const existing = all.findLast((revision) => deepEqual(templateOf(revision), owner.spec.template))
    const old = all.filter((revision) => revision !== existing)
    // The cast is safe, because the client serializes a bigint as an exact JSON number.
    const revision = (numberOf(old.at(-1)) + 1n) as unknown as number
    if (!existing) return { latest: await this.#create(owner, revision), old }
    if (numberOf(existing) >= revision) return { latest: existing, old }
    return { latest: await this.#context.api('controllerrevisions').update({ ...existing, revision }), old }
  }

  /** Deletes the oldest revisions beyond `revisionHistoryLimit`. */
  async truncate({ spec }: Owner, unused: readonly ControllerRevision[]): Promise<void> {
    for (const revision of excess(unused, spec.revisionHistoryLimit ?? Infinity))
      await deleteObject(this.#context, 'controllerrevisions', revision)
  }

  /**
   * Returns the exact revision number. The client rounds an int64 above 2^53, so in that case this method fetches the
   * object again and parses the raw response.
   */
  async #exactNumber({ metadata: { namespace, name }, revision }: ControllerRevision): Promise<bigint> {
    if (Number.isSafeInteger(revision)) return BigInt(revision)
    const path = `/apis/apps/v1/namespaces/${namespace}/controllerrevisions/${name}`
    const body = await this.#context.client.stream({ method: 'GET', path })
    const stored = parseJSON(await new Response(body as ReadableStream).text()) as { revision: bigint | number }
    return BigInt(stored.revision)
  }

  async #create(owner: Owner, revision: number): Promise<ControllerRevision> {
    const { template } = owner.spec
    const { collisionCount = 0 } = owner.status
    const { namespace, annotations = {}, uid } = owner.metadata
    const hash = templateHash(template, collisionCount)
    const name = nameWithHash(owner, hash)
    const labels = { ...template.metadata?.labels, [HASH_LABELS[this.#resource]]: hash }
    try {
      return await this.#context.api('controllerrevisions', namespace).create({
        metadata: { name, labels, annotations, ownerReferences: [controllerReference(owner)] },
        // Sort the keys as Go does for a map, because `kubectl rollout undo` compares this JSON byte for byte with its
        // own encoding of the current template.
        data: { spec: { template: sortedThroughout({ $patch: 'replace', ...template }) } },
        revision,
      })
    } catch (error) {
      const other = hasStatus(error, 409) && this.#context.informer('controllerrevisions').store.get(name, namespace)
      if (other && (controllerOf(other)?.uid !== uid || !deepEqual(templateOf(other), template))) {
        await updateStatus(this.#context, this.#resource, owner, { collisionCount: collisionCount + 1 })
      }
      throw error
    }
  }
}
