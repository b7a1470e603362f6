import type { KubeObject } from '../../protocol/kube-types.ts'
import { KubeError } from '../kube-error.ts'
import { describeObject, groupKindOf } from './identity.ts'
import { type ManifestContext, readCurrent, resourceOf } from './manifest-context.ts'

type ByUid = ReadonlyMap<string | undefined, KubeObject>

/** Collects the owners and volumes whose deletion would destroy an object that has to stay. */
export class NeededObjects {
  /** The reason to keep each object, by uid. */
  readonly reasons: Map<string | undefined, string> = new Map()
  /** The kinds of the owners, whose CRDs are needed too. */
  readonly ownerKinds: Set<string> = new Set()
  readonly #context: ManifestContext

  constructor(context: ManifestContext) {
    this.#context = context
  }

  /**
   * Marks the owners of the kept objects as needed, along with the volumes of kept PersistentVolumeClaims.
   *
   * @param known the stored objects that the caller has already read
   */
  async addForKept(kept: readonly KubeObject[], known: readonly KubeObject[]): Promise<void> {
    const byUid = indexByUid(known)
    const volumes = known.filter((object) => groupKindOf(object) === 'PersistentVolume')
    for (const object of kept) {
      await this.#addOwners(object, describeObject(object), byUid, true)
      const volume = volumes.find((each) => isVolumeOf(each, object))
      if (!volume) continue
      this.reasons.set(volume.metadata!.uid, `it is bound to ${describeObject(object)}`)
      await this.#addOwners(volume, describeObject(volume), byUid, true)
    }
  }

  /**
   * Adds the owners of the applied objects. This runs in every deployment, so it uses only `known` and sends no
   * request.
   */
  async addForApplied(applied: readonly KubeObject[], known: readonly KubeObject[]): Promise<void> {
    const byUid = indexByUid(known)
    for (const object of applied) await this.#addOwners(object, 'an object of the input', byUid, false)
  }

  /**
   * Marks an object's direct and indirect owners as needed.
   *
   * @param readsOthers whether to fetch the owners that are not in `known`, at the cost of one request each
   */
  async #addOwners({ metadata }: KubeObject, dependent: string, known: ByUid, readsOthers: boolean): Promise<void> {
    for (const { apiVersion, kind, name, uid } of metadata?.ownerReferences ?? []) {
      if (this.reasons.has(uid)) continue
      this.reasons.set(uid, `it owns ${dependent}, which would be deleted too`)
      this.ownerKinds.add(groupKindOf({ apiVersion, kind }))
      const reference = { apiVersion, kind, metadata: { name, namespace: metadata!.namespace ?? '' } }
      const owner = known.get(uid) ?? (readsOthers ? await this.#readOwner(reference) : undefined)
      if (owner?.metadata?.uid === uid) await this.#addOwners(owner, dependent, known, readsOthers)
    }
  }

  async #readOwner(reference: KubeObject): Promise<KubeObject | undefined> {
    try {
      return await readCurrent(this.#context, await resourceOf(this.#context, reference), reference.metadata!.name!)
    } catch (error) {
      // Ignore an unreadable owner, so that a role that covers only the manifests' kinds can still delete objects.
      if (error instanceof KubeError && [403, 404].includes(error.code)) return undefined
      throw error
    }
  }
}

function indexByUid(objects: readonly KubeObject[]): ByUid {
  return new Map(objects.map((object) => [object.metadata?.uid, object]))
}

/** Whether a PersistentVolume is bound to a claim. During binding, only one of the two may name the other. */
function isVolumeOf(volume: KubeObject, claim: KubeObject): boolean {
  if (groupKindOf(claim) !== 'PersistentVolumeClaim') return false
  type Bound = { spec?: { volumeName?: string; claimRef?: { namespace?: string; name?: string } } }
  const { namespace, name } = (volume as Bound).spec?.claimRef ?? {}
  const { volumeName } = (claim as Bound).spec ?? {}
  if (volumeName) return volumeName === volume.metadata!.name
  return namespace === claim.metadata!.namespace && name === claim.metadata!.name
}
