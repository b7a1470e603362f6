// Refuses a conversion to the storage version that would lose an invalid value, or store an unreadable object.
//
// An admission webhook receives only the conversion's result, so these checks cannot wait for it. The server sends the
// same request when it reads an object from an earlier storage version, and that must succeed: an unreadable object can
// be neither repaired nor deleted. Only a write's recent time in `managedFields` tells the two apart.
import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import type { ManagedFieldsEntry, ObjectMeta } from '../../types.ts'
import { refinementProblems } from '../webhooks/refinements.ts'
import type { ValidResource } from './options.ts'
import type { Node } from './schema/nodes.ts'
import { isAtStorage, misfitsOf } from './step.ts'

/** Covers the admission webhooks, and a difference between two clocks. */
const RECENT_MS = 15_000

interface Write {
  /** The object in the version that was written. */
  readonly source: KubeObject
  readonly version: string
  readonly schema: Node
  readonly now: number
  /** Converts the stored form of the object, without reporting anything. */
  readBack(version: string): Promise<KubeObject>
}

export async function checkWrite({ versions }: Pick<ValidResource, 'versions'>, write: Write): Promise<void> {
  if (!isBeingWritten(write)) return
  // A mutating webhook may still complete an object that is not about to be stored.
  const readers = isAtStorage(write.source) ? Object.entries(versions) : []
  for (const [name, { convert, served }] of readers) {
    if (!convert || served === false) continue
    await write.readBack(name).catch((cause: unknown) => {
      throw new Error(`${name}'s fromStorage could not read the result: ${messageOf(cause)}`, { cause })
    })
  }
  const lost = await lostProblems(versions, write).catch(() => [])
  if (lost.length > 0) throw new Error(lost.join('; '))
}

/** It is false for the partial objects of a server-side apply, which have no `managedFields`. */
function isBeingWritten({ source: { apiVersion, metadata }, now }: Write): boolean {
  const { managedFields, deletionTimestamp } = (metadata ?? {}) as ObjectMeta
  const isRecent = ({ time, fieldsV1, apiVersion: written }: ManagedFieldsEntry): boolean =>
    written === apiVersion &&
    ['f:spec', 'f:status'].some((part) => part in Object(fieldsV1)) &&
    Math.abs(now - Date.parse(time ?? '')) < RECENT_MS
  return !deletionTimestamp && !!managedFields?.some(isRecent)
}

/**
 * The refinements that the source fails, if its stored form passes all. Any other failure is left to the admission webhook,
 * which knows whether the write has changed the value.
 */
async function lostProblems(versions: ValidResource['versions'], write: Write): Promise<string[]> {
  const { source, version } = write
  // The server rejects a wrong type itself, and an unknown field may come from a newer CRD.
  if (misfitsOf(source, write).length > 0) return []
  const problems = (await refinementProblems({ versions }, version, { object: source })).filter(({ isSet }) => isSet)
  if (problems.length === 0) return []
  const remaining = await refinementProblems({ versions }, version, { object: await write.readBack(version) })
  return remaining.some(({ isSet }) => isSet) ? [] : problems.map(({ field, message }) => `${field}: ${message}`)
}
