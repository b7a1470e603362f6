import { isAlreadyExists, isNotFound, type KubeClient, type KubeObject, type ResourceClient } from '@freshread/client'
import { parseManifests } from '@freshread/client/yaml'
import { delay, systemClock } from '@freshread/core'
import type { Cluster } from '../cluster.ts'
import { generatedFields } from './assigned-fields.ts'
import { findStored, reasonOf } from './client.ts'
import { setValueAt } from './fields.ts'
import { checkOwners } from './owners.ts'
import { keyOf, listedResource, listedResources, namedOf, type ListedResource } from './resources.ts'

const CRD_ATTEMPTS = 20
const CRD_PAUSE_MS = 100

export interface Created {
  readonly resource: ListedResource
  readonly object: KubeObject
  /** The document that it was created from, as JSON. */
  readonly source: string
}

/** Creates the objects of a text in order. After a failure, the next attempt skips those that it has already created. */
export class Creation {
  readonly #cluster: Cluster
  readonly #namespace: string
  readonly #created: Created[] = []

  /** @param namespace the namespace of a document that names none */
  constructor(cluster: Cluster, namespace: string) {
    this.#cluster = cluster
    this.#namespace = namespace
  }

  /** Returns the text's objects. The message of an error says which document failed, and which were created. */
  async run(kube: KubeClient, text: string): Promise<readonly Created[]> {
    const manifests = parseManifests(text, { strict: true })
    if (manifests.length === 0) throw new TypeError('the text has no objects')
    const done: Created[] = []
    for (const manifest of manifests) {
      // A copy of a stored object has these fields, which the server refuses in a create.
      for (const path of [['metadata', 'resourceVersion'], ...generatedFields(manifest)]) {
        setValueAt(manifest, path, undefined)
      }
      try {
        done.push((await this.#findEarlier(manifest, done)) ?? (await this.#create(kube, manifest)))
      } catch (cause) {
        if (manifests.length === 1) throw cause
        const isOwn = this.#created.some(({ object }) => object.metadata!.name === manifest.metadata.name)
        const advice = isOwn && isAlreadyExists(cause) ? ' You have just created it, so remove it from the text.' : ''
        const progress = done.length > 0 ? ` ${describeCreated(done)} Create continues with the rest.` : ''
        throw new Error(
          `object ${done.length + 1} of ${manifests.length}: ${reasonOf(cause, () => manifest)}${advice}${progress}`,
          {
            cause,
          },
        )
      }
    }
    return done
  }

  async #findEarlier(manifest: KubeObject, done: readonly Created[]): Promise<Created | undefined> {
    const source = JSON.stringify(manifest)
    const earlier = this.#created.findLast((each) => each.source === source && !done.includes(each))
    const stored = earlier && (await findStored(this.#cluster, earlier.resource, namedOf(earlier.object)))
    return stored && stored.metadata!.uid === earlier.object.metadata!.uid ? earlier : undefined
  }

  async #create(kube: KubeClient, manifest: KubeObject): Promise<Created> {
    const { apiVersion = '', kind = '' } = manifest
    const client = await this.#clientFor(kube, manifest)
    const resource = listedResource(apiVersion, client.name, kind, client.namespace !== '')
    await checkOwners(this.#cluster, manifest, client.namespace)
    const created = { resource, source: JSON.stringify(manifest), object: await client.create(manifest) }
    this.#created.push(created)
    return created
  }

  /** Finds a manifest's resource. The server needs a moment to serve the kind of a CRD that the same text has created. */
  async #clientFor(kube: KubeClient, { apiVersion = '', kind = '', metadata }: KubeObject): Promise<ResourceClient> {
    const hasNewCrd = this.#created.some(({ resource }) => resource.kind === 'CustomResourceDefinition')
    for (let attempt = 1; ; attempt++) {
      try {
        return await kube.kind<KubeObject>(apiVersion, kind, { namespace: metadata!.namespace || this.#namespace })
      } catch (error) {
        if (!isNotFound(error)) throw error
        if (!hasNewCrd || attempt === CRD_ATTEMPTS) {
          const meant = (await listedResources(kube)).find(
            (each) => each.kind === kind && each.apiVersion !== apiVersion,
          )
          throw meant ? new TypeError(`${apiVersion} has no kind ${kind}. Use apiVersion: ${meant.apiVersion}`) : error
        }
        await delay(systemClock, CRD_PAUSE_MS)
      }
    }
  }
}

/** Such as `Created ConfigMap default/a, Secret default/b.` */
export function describeCreated(created: readonly Created[]): string {
  return `Created ${created.map(({ resource, object }) => `${resource.kind} ${keyOf(namedOf(object))}`).join(', ')}.`
}
