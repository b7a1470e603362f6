// Converts between the versions of a defined resource, always by way of the storage version.
import type { KubeObject } from '../../index.ts'
import { type Clock, systemClock } from '../../lib/clock.ts'
import { messageOf } from '../../lib/platform.ts'
import { CONSOLE, type WarningSession, isNewWarning, logWarning } from '../../lib/warnings.ts'
import type { CustomResourceConversion } from '../../types.ts'
import {
  type Convert,
  type ResourceConversion,
  conversionWebhook,
  hasConversion,
  versionsWithSavedFields,
} from '../webhooks/conversion.ts'
import { refinementProblems } from '../webhooks/refinements.ts'
import type { Webhook } from '../webhooks/webhook.ts'
import { checkWrite } from './check-write.ts'
import { explicitStep } from './explicit.ts'
import type { ValidResource } from './options.ts'
import { packed, unpacked } from './overflow.ts'
import type { DefinedResource } from './resource-types.ts'
import { fill } from './schema/fill.ts'
import { type Node, haveSameMeaning } from './schema/nodes.ts'
import type { Step, StepVersion } from './step.ts'

type Crd = DefinedResource['crd']

/** Returns the conversion webhook and the CRD's settings for it, or `undefined` if no version needs converting. */
export function conversionFor(
  resource: ValidResource,
  crd: Crd,
): { readonly webhook: Webhook; readonly conversion: CustomResourceConversion } | undefined {
  checkFunctions(resource, crd)
  if (!Object.values(resource.versions).some(hasConversion)) return undefined
  const warn: ConverterOptions['warn'] = (message, object, session) => {
    if (!isNewWarning(resource, 'conversion', message)) return
    const name = [object.metadata?.namespace, object.metadata?.name].filter(Boolean).join('/')
    logWarning(
      session,
      `${resource.kind} conversion`,
      `converting ${resource.kind} ${name}: ${message}. This is logged once.`,
    )
  }
  const convert = createConverter(resource, crd, { keepsWrongTypes: false, warn })
  const checked = createConverter(resource, crd, { keepsWrongTypes: false, warn, checksWrites: true })
  const webhook: ResourceConversion = {
    ...conversionWebhook({ crd: crd.metadata.name, convert: checked }),
    convert,
    convertAsWritten: createConverter(resource, crd, { keepsWrongTypes: true, warn() {} }),
    withDefaults: (object) => withDefaults(crd, object),
  }
  const service = { namespace: 'default', name: `${resource.plural}-conversion`, path: webhook.path }
  return {
    webhook,
    conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig: { service } } },
  }
}

function checkFunctions({ versions, storage }: ValidResource, crd: Crd): void {
  for (const [name, { convert, status }] of Object.entries(versions)) {
    const owner = `defineResource: versions.${name}`
    if (name === storage) {
      if (convert) {
        throw new TypeError(`${owner} is the storage version; move its conversion functions to the other versions`)
      }
    } else if (!status !== !versions[storage]!.status) {
      throw new TypeError(`${owner} and ${storage} must both have a "status", or a write through one would erase it`)
    } else if (!convert && !haveSameFields(crd, name, storage)) {
      throw new TypeError(
        `${owner} has other schemas than the storage version ${storage}; add "toStorage" and "fromStorage" in "convert"`,
      )
    }
  }
}

export function withDefaults(crd: Crd, object: KubeObject): KubeObject {
  return fill(object, schemaOf(crd, object.apiVersion!.split('/')[1]!)) as KubeObject
}

export function schemaOf(crd: Crd, version: string): Node {
  return crd.spec.versions.find(({ name }) => name === version)!.schema!.openAPIV3Schema as Node
}

function haveSameFields(crd: Crd, a: string, b: string): boolean {
  return haveSameMeaning({ properties: schemaOf(crd, a).properties! }, { properties: schemaOf(crd, b).properties! })
}

interface ConverterOptions extends Pick<Step, 'keepsWrongTypes'> {
  /** Set for the conversions that the API server requests. */
  readonly checksWrites?: boolean
  readonly warn: (message: string, object: KubeObject, session: WarningSession) => void
}

export function createConverter(
  { group, versions, storage }: Pick<ValidResource, 'group' | 'versions' | 'storage'>,
  crd: Crd,
  { keepsWrongTypes, warn, checksWrites }: ConverterOptions,
): Convert {
  const names = Object.keys(versions)
  const alike = new Map(names.map((name) => [name, names.filter((other) => haveSameFields(crd, name, other))]))

  function nameOf(apiVersion: string | undefined): string {
    const name = names.find((version) => `${group}/${version}` === apiVersion)
    if (name === undefined) throw new Error(`${apiVersion} is not among the versions of defineResource`)
    return name
  }

  /** Describes the values that the schema library rejects. */
  async function problemsOf(name: string, object: KubeObject): Promise<string[]> {
    const problems = await refinementProblems({ versions }, name, { object }).catch(() => [])
    return problems.map(({ field, message }) => `${field}: ${message}`)
  }

  function versionOf(name: string, other: string): StepVersion {
    const [owner, direction] = name === storage ? ([other, 'fromStorage'] as const) : ([name, 'toStorage'] as const)
    return {
      name,
      apiVersion: `${group}/${name}`,
      schema: schemaOf(crd, name),
      savedAs: alike.get(name)!.includes(other) ? [name] : alike.get(name)!,
      direction,
      label: `${owner}'s ${direction}`,
      problemsOf: (object) => problemsOf(name, object),
    }
  }

  async function runStep(source: KubeObject, to: string, context: Pick<Step, 'report' | 'warn'>): Promise<KubeObject> {
    const [from, apiVersion, isToStorage] = [nameOf(source.apiVersion), `${group}/${to}`, to === storage]
    const functions = versions[isToStorage ? from : to]!.convert
    if (!functions) return { ...source, apiVersion }
    try {
      const step = { ...context, from: versionOf(from, to), to: versionOf(to, from), isToStorage, keepsWrongTypes }
      return { ...(await explicitStep(source, functions, step)), apiVersion }
    } catch (cause) {
      // Check whether the conversion failed because the object is invalid. The API server converts a write for
      // admission webhooks before validating it.
      const problems = await problemsOf(from, source)
      if (problems.length === 0) throw cause
      throw new Error(`${problems.join('; ')} (${messageOf(cause)})`, { cause })
    }
  }

  const convert: Convert = async (given, toApiVersion, onError, session = CONSOLE) => {
    const report = (error: Error): void => {
      if (isNewWarning(convert, 'conversion error', error.message)) onError(error)
    }
    const context = { report, warn: (message: string) => warn(message, given, session) }
    const [from, to] = [nameOf(given.apiVersion), nameOf(toApiVersion)]
    const object = await unpacked(given, from === storage, context.warn)
    let stored = await runStep(object, storage, context)
    // The annotations may hold fields that an earlier storage version lacked, but that the current one has. To move
    // those values into real fields, convert to each version that has saved fields, and back.
    const third = from === storage ? [] : versionsWithSavedFields(object)
    for (const name of third.filter((one) => names.includes(one) && one !== storage)) {
      stored = await runStep(await runStep(stored, name, context), storage, context)
    }
    if (checksWrites && to === storage && versions[from]!.convert) {
      const readBack = (name: string): Promise<KubeObject> => runStep(stored, name, { report() {}, warn() {} })
      const now = ((session.options as { clock?: Clock }).clock ?? systemClock).now()
      await checkWrite({ versions }, { source: object, version: from, schema: schemaOf(crd, from), now, readBack })
    }
    return packed(await runStep(stored, to, context), to === storage)
  }
  return convert
}
