// Lets many servers load one input, which is read, admitted and validated only for the first.
//
// A later server still runs the whole of `load`, and stores the same objects in the same order, so that its controllers
// and warnings show no difference. Only the work before each write is replaced by a copy of its result. An object whose
// admission has side effects is simply admitted again.
import type { KubeObject } from '@freshread/core'
import { copyJSON, parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { VerbHost } from '../../apiserver/request/scope.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { keyOf } from '../../apiserver/resources/storage-key.ts'
import { timestamp } from '../../apiserver/resources/system-fields.ts'
import { formatTime } from '../../lib/format-time.ts'
import { printWarning } from '../../lib/terminal.ts'
import type { LoopbackClient } from '../loopback-client.ts'
import { type Warn, isCrd } from './prepare-object.ts'
import { type Entry, type LoadInput, readEntries } from './source.ts'
import { type Created, storeObject } from './store-object.ts'

const TIME = /\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)/g

/** The parts of a server that loading needs. */
export interface LoadTarget {
  readonly verbs: VerbHost
  readonly loopback: LoopbackClient
  readonly backend: { readonly highestRevision: number }
}

interface Admitted extends Created {
  readonly warnings: readonly string[]
  /** The timestamps that the server may have written into the object. */
  readonly times: readonly string[]
}

/** The result of one input, for servers with the same options. */
export class LoadCache {
  #read: { readonly entries: readonly Entry[]; readonly warnings: readonly string[] } | undefined
  readonly #admitted = new Map<Entry, Admitted>()

  async entriesOf(input: LoadInput): Promise<readonly Entry[]> {
    if (this.#read === undefined) {
      const warnings: string[] = []
      const entries = await readEntries(input, { onWarning: (text) => warnings.push(text) })
      this.#read ??= { entries: entries.map(detached), warnings }
    }
    for (const warning of this.#read.warnings) printWarning(warning)
    return this.#read.entries
  }

  /** Stores an entry's object, with the same result as {@link storeObject}. */
  async store(
    target: LoadTarget,
    entry: Entry,
    resource: Resource,
    given: KubeObject,
    warn: Warn,
  ): Promise<KubeObject> {
    const { namespace = '', name } = given.metadata ?? {}
    const admitted = this.#admitted.get(entry)
    const mayCopy = admitted && !(await target.verbs.lookup(resource.group, resource.resource, namespace, name!))
    if (!mayCopy) return this.#admit(target, entry, resource, given, warn)
    warn(admitted.warnings)
    return storeCopy(target.verbs, resource, admitted, given)
  }

  async #admit(
    target: LoadTarget,
    entry: Entry,
    resource: Resource,
    given: KubeObject,
    warn: Warn,
  ): Promise<KubeObject> {
    const { verbs, backend, loopback } = target
    const { clock, identifiers } = verbs
    const [startedAt, revision, generated] = [clock.now(), backend.highestRevision, identifiers.generated]
    const warnings: string[] = []
    const onProblems: Warn = (problems) => {
      warn(problems)
      warnings.push(...problems)
    }
    let created: Created | undefined
    const stored = await storeObject(verbs, resource, given, onProblems, (result) => {
      // Admission can also write, as for a quota, or generate a name, as for a pod's token. A Service reserves addresses.
      const hasSideEffects =
        Number(result.object.metadata.resourceVersion) !== revision + 1 ||
        identifiers.generated !== generated + (given.metadata.uid ? 0 : 1) ||
        resource.strategy.restore !== undefined
      if (!hasSideEffects && given.metadata.name) created = result
    })
    if (created === undefined) return stored

    let { object } = created
    // A copy of the established CRD saves the controller's two writes of its status, which cost more than the copy.
    if (isCrd(resource)) {
      await loopback.settle(stored)
      object = (await verbs.lookup(resource.group, resource.resource, '', object.metadata.name!)) ?? object
    }
    const times = secondsBetween(startedAt, clock.now())
    // A time in the input could not be distinguished from the server's.
    const givenTimes = (stringifyJSON(given).match(TIME) ?? []).map(Date.parse).filter(Number.isFinite)
    if (!givenTimes.some((ms) => times.includes(formatTime(ms))))
      this.#admitted.set(entry, { ...created, object, warnings, times })
    return stored
  }
}

/** Copies an object that the caller has supplied, because a test may change it. */
function detached(entry: Entry): Entry {
  return entry.file === undefined ? { ...entry, object: parseJSON(stringifyJSON(entry.object)) as KubeObject } : entry
}

function secondsBetween(fromMs: number, untilMs: number): string[] {
  const first = Math.floor(fromMs / 1000)
  return Array.from({ length: Math.floor(untilMs / 1000) - first + 1 }, (_, index) =>
    formatTime((first + index) * 1000),
  )
}

/** Stores a copy with this server's uid and time. A Job, for example, also has its uid in its selector. */
async function storeCopy(
  host: VerbHost,
  resource: Resource,
  admitted: Admitted,
  given: KubeObject,
): Promise<KubeObject> {
  const { clock, identifiers } = host
  const object = copyJSON(admitted.object)
  const { metadata } = object
  const now = timestamp(clock)
  const replacements = new Map(admitted.times.map((time) => [time, now]))
  identifiers.reserve(resource.kind, given.metadata)
  if (!given.metadata.uid) replacements.set(metadata.uid!, identifiers.uid(resource.kind, metadata))
  // The large spec of a CRD has neither.
  replaceStrings(isCrd(resource) ? [metadata, object['status']] : [object], replacements)
  delete metadata.resourceVersion

  const { ttlSeconds = 0 } = resource.strategy
  const stored = await host
    .storageOf(resource)
    .guaranteedUpdate(keyOf(resource, metadata.namespace ?? '', metadata.name!), {
      ignoreNotFound: true,
      tryUpdate: () => ({ object, ttlSeconds }),
    })
  host.mutatedObjects.noteWrite(stored.object, admitted.addedFields)
  await host.afterWrite(resource, stored.object, false)
  return resource.fromStorage(stored.object)
}

function replaceStrings(parts: readonly unknown[], replacements: ReadonlyMap<unknown, string>): void {
  const pending = [...parts] as Record<string, unknown>[]
  for (const parent of pending) {
    for (const key in parent) {
      const value = parent[key]
      if (typeof value === 'object' && value !== null) pending.push(value as Record<string, unknown>)
      else if (replacements.has(value)) parent[key] = replacements.get(value)
    }
  }
}
