// Refuses a conversion to the storage version that would lose an invalid value, or store an unreadable object.
//
// An admission webhook receives only the conversion's result, so these checks cannot wait for it. They also apply to an
// object that is read from an earlier storage version, because the server's request for that looks the same.
import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import { refinementProblems } from '../webhooks/refinements.ts'
import type { ValidResource } from './options.ts'
import type { Node } from './schema/nodes.ts'
import { isAtStorage, misfitsOf } from './step.ts'

interface Write {
  /** The object in the version that was written. */
  readonly source: KubeObject
  readonly version: string
  readonly schema: Node
  /** Converts the stored form of the object, without reporting anything. */
  readBack(version: string): Promise<KubeObject>
}

export async function checkWrite({ versions }: Pick<ValidResource, 'versions'>, write: Write): Promise<void> {
  // A server-side apply also converts partial objects, which a function may be unable to read back.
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

/**
 * The refinements that the source fails, but its stored form passes. Any other failure is left to the admission webhook,
 * which knows whether the write has changed the value.
 */
async function lostProblems(versions: ValidResource['versions'], write: Write): Promise<string[]> {
  const { source, version } = write
  // The server rejects a wrong type itself, and an unknown field may come from a newer CRD.
  if (misfitsOf(source, write).length > 0) return []
  const problems = (await refinementProblems({ versions }, version, { object: source })).filter(({ isSet }) => isSet)
  if (problems.length === 0) return []
  const remaining = await refinementProblems({ versions }, version, { object: await write.readBack(version) })
  return problems
    .filter(({ field }) => !remaining.some((other) => other.field === field))
    .map(({ field, message }) => `${field}: ${message}`)
}
