import type { KubeObject } from '../../index.ts'
import type { CustomResourceConversion } from '../../types.ts'
import { type Convert, conversionWebhook, convertedObject } from '../webhooks/conversion.ts'
import type { Webhook } from '../webhooks/webhook.ts'
import { convertIncomplete } from './incomplete.ts'
import type { ValidResource } from './options.ts'
import type { DefinedResource } from './resource-types.ts'
import { misfits } from './schema/misfits.ts'
import { type Node, haveSameMeaning } from './schema/nodes.ts'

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
    convert: createConverter(resource, crd),
  })
  const service = { namespace: 'default', name: `${resource.plural}-conversion`, path: webhook.path }
  return {
    webhook,
    conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig: { service } } },
  }
}

function checkFunctions({ versions, storage }: ValidResource, crd: Crd): void {
  const fieldsOf = (name: string): Node => ({ properties: schemaOf(crd, name).properties! })
  for (const [name, { toStorage, fromStorage, status }] of Object.entries(versions)) {
    const owner = `defineResource: versions.${name}`
    if (name === storage) {
      if (toStorage || fromStorage) {
        throw new TypeError(`${owner} is the storage version; move its conversion functions to the other versions`)
      }
    } else if (!status !== !versions[storage]!.status) {
      throw new TypeError(`${owner} and ${storage} must both have a "status", or a write through one would erase it`)
    } else if (!toStorage !== !fromStorage) {
      throw new TypeError(`${owner} converts in one direction only; add "${toStorage ? 'fromStorage' : 'toStorage'}"`)
    } else if (!toStorage && !haveSameMeaning(fieldsOf(name), fieldsOf(storage))) {
      throw new TypeError(
        `${owner} has other schemas than the storage version ${storage}; add "toStorage" and "fromStorage"`,
      )
    }
  }
}

function schemaOf(crd: Crd, version: string): Node {
  return crd.spec.versions.find(({ name }) => name === version)!.schema!.openAPIV3Schema as Node
}

function createConverter({ group, versions, storage }: ValidResource, crd: Crd): Convert {
  const reported = new Set<string>()

  function nameOf(apiVersion: string | undefined): string {
    const name = Object.keys(versions).find((version) => `${group}/${version}` === apiVersion)
    if (name === undefined) throw new Error(`${apiVersion} is not among the versions of defineResource`)
    return name
  }

  function misfitsOf(object: KubeObject): string[] {
    const { properties = {} } = schemaOf(crd, nameOf(object.apiVersion))
    const { spec, status } = object as { spec?: unknown; status?: unknown }
    return [...misfits(spec, properties['spec']!, 'spec'), ...misfits(status, properties['status'] ?? {}, 'status')]
  }

  async function step(source: KubeObject, to: string, onError: (error: Error) => void): Promise<KubeObject> {
    const [from, apiVersion] = [nameOf(source.apiVersion), `${group}/${to}`]
    const [version, direction] = to === storage ? ([from, 'toStorage'] as const) : ([to, 'fromStorage'] as const)
    const converter = versions[version]![direction]
    if (!converter) return { ...source, apiVersion }

    const fields = await convertIncomplete(source, schemaOf(crd, from), async (complete) => {
      const { spec, status } = complete as { spec?: unknown; status?: unknown }
      const converted = convertedObject(complete, await converter(complete as never), apiVersion)
      if (spec !== undefined && !('spec' in converted)) throw new TypeError(`${direction} must return { spec, status }`)
      return { status, ...converted } as KubeObject
    })
    const result = { ...fields, apiVersion }

    // The source itself may have a field that only a newer CRD knows, or may not have been validated yet.
    const found = misfitsOf(result)
    const inSource = found.length > 0 ? misfitsOf(source) : []
    const problem = found.find((misfit) => !inSource.includes(misfit))
    if (problem === undefined) return result
    const message = `the result of ${version}'s ${direction} does not fit ${to}: ${problem}; convert that field, or leave it out`
    // Refusing a write loses nothing, but refusing a read would fail every list.
    if (direction === 'toStorage') throw new TypeError(message)
    if (!reported.has(message)) onError(new TypeError(message))
    reported.add(message)
    return result
  }

  return async (object, toApiVersion, onError) =>
    step(await step(object, storage, onError), nameOf(toApiVersion), onError)
}
