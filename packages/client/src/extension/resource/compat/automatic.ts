/*
 * The automatic conversion, for a version that has `toStorage` and `fromStorage` outside `convert`. Its behaviour is
 * frozen: see docs/decisions/conversions.md.
 *
 * 1. Run the user's function, also for an object that lacks fields (incomplete.ts).
 * 2. Check that the result fits its schema.
 * 3. Restore the fields that the opposite step saved, and save the fields that this step loses (round-trip.ts).
 *
 * A problem that loses no data is logged rather than thrown, because reads must not fail. That applies to `toStorage`
 * too: after the storage version has changed, reading an old object calls it.
 */
import type { KubeObject } from '../../../index.ts'
import { messageOf } from '../../../lib/platform.ts'
import type { ObjectMeta } from '../../../types.ts'
import { roundLargeIntegers } from '../../webhooks/large-integers.ts'
import { keptValuesOf } from '../kept.ts'
import { withSortedKeys } from '../paths.ts'
import type { Version } from '../resource-types.ts'
import { withoutNulls } from '../schema/misfits.ts'
import {
  type ErrorHandler,
  type Step,
  type StepVersion,
  errorHandlerFor,
  checkAndPrune,
  isAtStorage,
  lacksRequired,
  resultOf,
} from '../step.ts'
import { ComputedFields } from './computed.ts'
import { convertIncomplete } from './incomplete.ts'
import type { Side } from './probes.ts'
import { markUnsaved, restoreSaved, save, withoutSaved } from './round-trip.ts'

/**
 * A conversion is assumed to be part of a write if the object has a timestamp this recent. The window allows for the
 * longest request plus clock skew.
 */
const WRITE_WINDOW_MS = 120_000

export function createAutomaticStep(version: Version): (given: KubeObject, step: Step) => Promise<KubeObject> {
  const computed = new ComputedFields()
  const sideOf = (own: StepVersion, other: StepVersion): StepVersion & Side => ({
    ...own,
    async convert(object) {
      const { value, restore: exact } = roundLargeIntegers(object)
      const converter = version[own.direction]!
      const result = exact(resultOf(value, await converter(value as never), own, other))
      if (own.direction === 'fromStorage') computed.observe(object, result, other.schema)
      return result
    },
  })

  return async (given, step) => {
    const { isToStorage, report, warn } = step
    const [from, to] = [sideOf(step.from, step.to), sideOf(step.to, step.from)]
    const source = withoutSaved(withoutNulls({ metadata: {}, ...given }, from.schema) as KubeObject, from.savedAs)
    // Use the object's timestamps to guess whether the server is storing it. `isToStorage` is not enough, because
    // reading an object that was stored in an older version also converts it to the storage version.
    const isStoring = version.served !== false && isAtStorage(source) && isRecent(source, step)
    if (isToStorage && (isStoring || !isAtStorage(source))) refuseKeptValues(source, to)
    // Sort the keys as the API server does. Their order matters if a function turns a map into a list.
    const convertBack = (object: KubeObject): Promise<KubeObject> =>
      convertToFit(withSortedKeys(object), to, from, () => {})

    const converted = await convertToFit(withoutSaved(source, to.savedAs), from, to, errorHandlerFor(step))
    const result = await restoreSaved(converted, source, step, convertBack)

    const back = await convertBack(result).catch((cause: unknown) => {
      // The result cannot be converted back. Throw only if the server is about to store the object. Earlier in the
      // write, an admission webhook may still repair the object or reject it with a better message.
      if (!isToStorage || !isStoring || lacksRequired(source, from)) return undefined
      throw new Error(`${to.label} rejects the result, so it could not be read again: ${messageOf(cause)}`, { cause })
    })
    if (!back && isToStorage) return result
    const onComputed = (name: string): void =>
      warn(
        `the written value of ${name} of ${from.name} is dropped, because ${to.label} computes it. ` +
          'To decide what is kept, use the option "convert"',
      )
    const original =
      back && isToStorage
        ? await computed.replaceIn({ written: source, stored: result, back }, from, to, onComputed)
        : source
    try {
      return save(result, original, back, from, {
        isStored: isToStorage,
        mayOverflow: isToStorage && Boolean(source.metadata?.uid),
        onDropped: (names) =>
          report(new Error(`a round trip through ${to.name} changes ${names}, whose original is too large to save`)),
        onSaved: (name) =>
          warn(
            `${name} of ${from.name} does not survive a round trip through ${to.name}, so its value is saved in clear ` +
              'text in an annotation, and reads back as written. To decide what is kept, use the option "convert"',
          ),
      })
    } catch (error) {
      if (isToStorage) throw error
      return markUnsaved(result, from, messageOf(error))
    }
  }
}

async function convertToFit(
  given: KubeObject,
  from: StepVersion & Side,
  to: StepVersion & Side,
  onError: ErrorHandler,
): Promise<KubeObject> {
  const source = withoutNulls(given, from.schema) as KubeObject
  return checkAndPrune(await convertIncomplete(source, from, to), source, { from, to }, onError)
}

/**
 * Throws if a write has values from `kept.set`, because the automatic conversion cannot restore them. This happens
 * during a rollout, if the client read the object through a replica that uses the `convert` option.
 */
function refuseKeptValues(source: KubeObject, to: StepVersion): void {
  for (const [key, kept] of keptValuesOf(source)) {
    if (kept?.from !== to.name || kept.stored) continue
    throw new Error(
      `the write would lose the value in ${key}, which needs "convert"; read the object again, or remove that annotation`,
    )
  }
}

function isRecent({ metadata }: KubeObject, { now }: Step): boolean {
  const { creationTimestamp, managedFields } = metadata as ObjectMeta
  const times = [creationTimestamp, ...(managedFields ?? []).map(({ time }) => time)]
  return now !== undefined && times.some((time) => Math.abs(now - Date.parse(time ?? '')) < WRITE_WINDOW_MS)
}
