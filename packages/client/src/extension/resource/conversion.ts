/*
 * Converts between the versions of a defined resource, always by way of the storage version. Each step:
 *
 * 1. runs the user's function, also for an object that lacks fields (incomplete.ts)
 * 2. checks that the result fits its schema
 * 3. restores the fields that the opposite step saved, and saves the fields that this step loses (round-trip.ts)
 *
 * A problem in 2 or 3 fails a step to the storage version, because refusing a write loses nothing. In the other direction
 * it is logged once, because refusing a read would fail every list. After the storage version has changed, reading an old
 * object is also a step to the storage version, so a problem that loses nothing is only logged in both directions.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import type { CustomResourceConversion } from '../../types.ts'
import {
  type Convert,
  type ResourceConversion,
  versionsWithSavedFields,
  conversionWebhook,
  convertedObject,
} from '../webhooks/conversion.ts'
import { roundLargeIntegers } from '../webhooks/large-integers.ts'
import { refinementProblems } from '../webhooks/refinements.ts'
import type { Webhook } from '../webhooks/webhook.ts'
import { withComputedFields } from './computed.ts'
import { convertIncomplete } from './incomplete.ts'
import type { ValidResource } from './options.ts'
import { fieldName, schemaAt, valueAt, withSortedKeys, withValue } from './paths.ts'
import { type Side, missingFields } from './probes.ts'
import type { DefinedResource, Version } from './resource-types.ts'
import { markUnsaved, restore, save, withoutSaved } from './round-trip.ts'
import { fill } from './schema/fill.ts'
import { type Misfit, misfits, withoutNulls } from './schema/misfits.ts'
import { type Node, haveSameMeaning } from './schema/nodes.ts'

type Crd = DefinedResource['crd']

/** Returns the conversion webhook and the CRD's settings for it, or `undefined` if no version needs converting. */
export function conversionFor(
  resource: ValidResource,
  crd: Crd,
): { readonly webhook: Webhook; readonly conversion: CustomResourceConversion } | undefined {
  checkFunctions(resource, crd)
  if (!Object.values(resource.versions).some(({ toStorage }) => toStorage)) return undefined
  const convert = createConverter(resource, crd, false)
  const withDefaults = (object: KubeObject): KubeObject =>
    fill(object, schemaOf(crd, object.apiVersion!.split('/')[1]!), (field) => field.default) as KubeObject
  const webhook: ResourceConversion = {
    ...conversionWebhook({ crd: crd.metadata.name, convert }),
    convert,
    convertAsWritten: createConverter(resource, crd, true),
    withDefaults,
  }
  const service = { namespace: 'default', name: `${resource.plural}-conversion`, path: webhook.path }
  return {
    webhook,
    conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig: { service } } },
  }
}

function checkFunctions({ versions, storage }: ValidResource, crd: Crd): void {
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
    } else if (!toStorage && !haveSameFields(crd, name, storage)) {
      throw new TypeError(
        `${owner} has other schemas than the storage version ${storage}; add "toStorage" and "fromStorage"`,
      )
    }
  }
}

function schemaOf(crd: Crd, version: string): Node {
  return crd.spec.versions.find(({ name }) => name === version)!.schema!.openAPIV3Schema as Node
}

function haveSameFields(crd: Crd, a: string, b: string): boolean {
  return haveSameMeaning({ properties: schemaOf(crd, a).properties! }, { properties: schemaOf(crd, b).properties! })
}

function createConverter({ group, versions, storage }: ValidResource, crd: Crd, keepsWrongTypes: boolean): Convert {
  const reported = new Set<string>()
  const names = Object.keys(versions)
  const alike = new Map(names.map((name) => [name, names.filter((other) => haveSameFields(crd, name, other))]))

  function nameOf(apiVersion: string | undefined): string {
    const name = names.find((version) => `${group}/${version}` === apiVersion)
    if (name === undefined) throw new Error(`${apiVersion} is not among the versions of defineResource`)
    return name
  }

  function sideOf(name: string, other: string): NamedSide {
    const [owner, direction] = name === storage ? ([other, 'fromStorage'] as const) : ([name, 'toStorage'] as const)
    const convert = (object: KubeObject): Promise<KubeObject> =>
      call(versions[owner]!, direction, object, `${group}/${other}`)
    const savedAs = alike.get(name)!.includes(other) ? [name] : alike.get(name)!
    return { name, schema: schemaOf(crd, name), convert, savedAs, label: `${owner}'s ${direction}` }
  }

  async function step(source: KubeObject, to: string, onError: (error: Error) => void): Promise<KubeObject> {
    const [from, apiVersion] = [nameOf(source.apiVersion), `${group}/${to}`]
    if (!versions[to === storage ? from : to]!.toStorage) return { ...source, apiVersion }
    const report = (error: Error): void => {
      if (!reported.has(error.message)) onError(error)
      reported.add(error.message)
    }
    try {
      const result = await convertStep(source, sideOf(from, to), sideOf(to, from), {
        report,
        isToStorage: to === storage,
        keepsWrongTypes,
      })
      return { ...result, apiVersion }
    } catch (cause) {
      // The API server converts a write for admission before it validates it, so the object itself may be at fault.
      const problems = await refinementProblems({ versions }, from, { object: source }).catch(() => [])
      if (problems.length === 0) throw cause
      const invalid = problems.map(({ field, message }) => `${field}: ${message}`).join('; ')
      throw new Error(`${invalid} (${messageOf(cause)})`, { cause })
    }
  }

  return async (object, toApiVersion, onError) => {
    let stored = await step(object, storage, onError)
    // An earlier storage version may have lacked fields of a third version that this one can hold.
    const third = nameOf(object.apiVersion) === storage ? [] : versionsWithSavedFields(object)
    for (const name of third.filter((one) => names.includes(one) && one !== storage)) {
      stored = await step(await step(stored, name, onError), storage, onError)
    }
    return step(stored, nameOf(toApiVersion), onError)
  }
}

interface NamedSide extends Side {
  readonly name: string
  /** The versions with the same schemas, which share their saved fields. */
  readonly savedAs: readonly string[]
  /** Names the function in errors. */
  readonly label: string
}

interface StepOptions {
  /** Logs each problem once. */
  readonly report: (error: Error) => void
  readonly isToStorage: boolean
  readonly keepsWrongTypes: boolean
}

async function convertStep(
  given: KubeObject,
  from: NamedSide,
  to: NamedSide,
  { report, isToStorage, keepsWrongTypes }: StepOptions,
): Promise<KubeObject> {
  const complain = (error: Error, mayFail: boolean): void => {
    if (isToStorage && mayFail) throw error
    report(error)
  }
  const source = withoutSaved(withoutNulls({ metadata: {}, ...given }, from.schema) as KubeObject, from.savedAs)
  // The API server sorts the keys of a map, which matters if a function turns it into a list.
  const convertBack = (object: KubeObject): Promise<KubeObject> =>
    convertToFit(withSortedKeys(object), to, from, () => {})
  const show = async (object: KubeObject): Promise<KubeObject> =>
    withoutNulls(await convertBack(object), from.schema) as KubeObject

  let result = await convertToFit(withoutSaved(source, to.savedAs), from, to, complain)
  for (const name of to.savedAs) {
    result = await restore(result, source, { ...to, name }, { convertBack: show, complain, keepsWrongTypes })
  }

  const back = await convertBack(result).catch(() => undefined)
  // A value that `fromStorage` rejects is left to validation, which has not run yet.
  if (!back && isToStorage) return result
  const original = back && isToStorage ? await withComputedFields(source, back, from, to) : source
  const onDropped = (names: string): void =>
    report(new Error(`a round trip through ${to.name} changes ${names}, whose original is too large to save`))
  try {
    return save(result, original, back, from, { isStored: isToStorage, onDropped })
  } catch (error) {
    if (isToStorage) throw error
    return markUnsaved(result, from, messageOf(error))
  }
}

async function convertToFit(
  given: KubeObject,
  from: NamedSide,
  to: NamedSide,
  onMisfit: (error: Error, mayFail: boolean) => void,
): Promise<KubeObject> {
  const source = withoutNulls(given, from.schema) as KubeObject
  let result = await convertIncomplete(source, from, to)
  const inResult = misfitsOf(result, to)
  if (inResult.length === 0) return result
  // The source itself may have a field that only a newer CRD knows, or may not have been validated yet.
  const inSource = new Set(misfitsOf(source, from).map(describe))
  for (const misfit of inResult.filter((found) => !inSource.has(describe(found)))) {
    const problem = `the result of ${from.label} does not fit ${to.name}: ${describe(misfit)}`
    // A function that copies the other fields, as with `...rest`, also copies one that only its source has.
    const isCopy = !misfit.type && deepEqual(valueAt(result, misfit.path), valueAt(source, misfit.path))
    const isHarmless = isCopy && (!lacksRequired(result, to) || lacksRequired(source, from))
    onMisfit(new TypeError(`${problem}; convert that field, or leave it out`), !isHarmless)
    // The server would drop the field, so the round trip must count it as lost.
    if (!misfit.type) result = withValue(result, misfit.path, undefined)
  }
  return result
}

async function call(
  version: Version,
  direction: 'toStorage' | 'fromStorage',
  object: KubeObject,
  apiVersion: string,
): Promise<KubeObject> {
  const { value, restore: exact } = roundLargeIntegers(object)
  const { spec, status } = value as { spec?: unknown; status?: unknown }
  const converter = version[direction]!
  const converted = convertedObject(value, await converter(value as never), apiVersion)
  if (spec !== undefined && !('spec' in converted)) throw new TypeError(`${direction} must return { spec, status }`)
  return exact({ status, ...converted } as KubeObject)
}

function lacksRequired(object: KubeObject, { schema }: Side): boolean {
  return missingFields(object, schema).some((path) => !('default' in schemaAt(schema, path)))
}

function misfitsOf(object: KubeObject, { schema }: Side): Misfit[] {
  return ['spec', 'status'].flatMap((part) => misfits(valueAt(object, [part]), schemaAt(schema, [part]), [part]))
}

function describe({ path, type }: Misfit): string {
  return `${fieldName(path)} is not ${type ? `of the type ${type}` : 'in the schema'}`
}
