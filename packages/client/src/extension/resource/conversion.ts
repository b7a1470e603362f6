import type { KubeObject } from '../../index.ts'
import type { CustomResourceConversion } from '../../types.ts'
import { conversionWebhook, convertedObject } from '../webhooks/conversion.ts'
import type { Webhook } from '../webhooks/webhook.ts'
import type { ValidResource } from './options.ts'
import type { DefinedResource } from './resource-types.ts'
import { haveSameMeaning } from './schema/nodes.ts'

type Crd = DefinedResource['crd']

/** Returns the conversion webhook and the CRD's settings for it, or `undefined` if no version needs converting. */
export function conversionFor(
  resource: ValidResource,
  crd: Crd,
): { readonly webhook: Webhook; readonly conversion: CustomResourceConversion } | undefined {
  checkFunctions(resource, crd)
  if (!Object.values(resource.versions).some(({ toStorage }) => toStorage)) return undefined
  const webhook = conversionWebhook({
    crd: crd.metadata.name,
    convert: (object, toApiVersion) => convert(resource, object, toApiVersion),
  })
  const service = { namespace: 'default', name: `${resource.plural}-conversion`, path: webhook.path }
  return {
    webhook,
    conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig: { service } } },
  }
}

function checkFunctions({ versions, storage }: ValidResource, crd: Crd): void {
  const fieldsOf = (name: string): object => ({
    properties: crd.spec.versions.find((version) => version.name === name)!.schema!.openAPIV3Schema!.properties,
  })
  for (const [name, { toStorage, fromStorage }] of Object.entries(versions)) {
    const owner = `defineResource: versions.${name}`
    if (name === storage) {
      if (toStorage || fromStorage) {
        throw new TypeError(`${owner} is the storage version; move its conversion functions to the other versions`)
      }
    } else if (!toStorage !== !fromStorage) {
      throw new TypeError(`${owner} converts in one direction only; add "${toStorage ? 'fromStorage' : 'toStorage'}"`)
    } else if (!toStorage && !haveSameMeaning(fieldsOf(name), fieldsOf(storage))) {
      throw new TypeError(
        `${owner} has other schemas than the storage version ${storage}; add "toStorage" and "fromStorage"`,
      )
    }
  }
}

async function convert(resource: ValidResource, object: KubeObject, toApiVersion: string): Promise<KubeObject> {
  const { group, versions, storage } = resource
  const step = async (
    source: KubeObject,
    direction: 'toStorage' | 'fromStorage',
    of: string,
    to: string,
  ): Promise<KubeObject> => {
    const version = Object.entries(versions).find(([name]) => `${group}/${name}` === of)?.[1]
    if (!version) throw new Error(`${of} is not among the versions of defineResource`)
    const converter = version[direction]
    if (!converter) return { ...source, apiVersion: to }
    const { spec, status } = source as { spec?: unknown; status?: unknown }
    const converted = convertedObject(source, await converter(source as never), to)
    if (spec !== undefined && !('spec' in converted)) throw new TypeError(`${direction} must return { spec, status }`)
    return { status, ...converted } as KubeObject
  }
  const stored = await step(object, 'toStorage', object.apiVersion!, `${group}/${storage}`)
  return step(stored, 'fromStorage', toApiVersion, toApiVersion)
}
