import { deepEqual } from '@freshread/core/apiserver'
import type { ClusterContext } from '../../framework/component.ts'
import { hasStatus } from '../../framework/errors.ts'
import type { ControllerRevision, DaemonSet, Pod, StatefulSet } from '../../framework/objects.ts'
import { excess } from './counts.ts'
import { Dependents } from './dependents.ts'
import { controllerOf, controllerReference, deleteObject } from './metadata.ts'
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
  // Revisions loaded from older clusters have `creationTimestamp: null`.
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

  /** Ensures that the owner's template is its latest revision. `old` is in ascending order. */
  async sync(owner: Owner): Promise<{ latest: ControllerRevision; old: ControllerRevision[] }> {
    const all = (await this.#revisions.claim(owner)).sort((a, b) => a.revision - b.revision)
    const existing = all.findLast((revision) => deepEqual(templateOf(revision), owner.spec.template))
    const old = all.filter((revision) => revision !== existing)
    const revision = (old.at(-1)?.revision ?? 0) + 1
    if (!existing) return { latest: await this.#create(owner, revision), old }
    if (existing.revision >= revision) return { latest: existing, old }
    return { latest: await this.#context.api('controllerrevisions').update({ ...existing, revision }), old }
  }

  /** Deletes the oldest revisions beyond `revisionHistoryLimit`. */
  async truncate({ spec }: Owner, unused: readonly ControllerRevision[]): Promise<void> {
    for (const revision of excess(unused, spec.revisionHistoryLimit ?? Infinity))
      await deleteObject(this.#context, 'controllerrevisions', revision)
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
        data: { spec: { template: { $patch: 'replace', ...template } } },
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
