import { KVError, type KubeObject } from '@freshread/core'
import {
  checkOptionNames,
  copyJSON,
  newBadRequest,
  toError,
  yieldMacrotask,
  type OptionNames,
} from '@freshread/core/apiserver'
import { fieldsAt } from '../../apiserver/resources/fields.ts'
import { pendingStallChecks } from '../../hosts/readable-body.ts'
import { printWarning } from '../../lib/terminal.ts'
import { describeObject, newLoadError, type LoadFailure } from './errors.ts'
import type { LoadCache, LoadTarget } from './load-cache.ts'
import type { Warn } from './prepare-object.ts'
import { lacksRequiredKey, redactionWarnings, repairSecret } from './redacted-secret.ts'
import { resourceOf, skipWarning } from './resource-of.ts'
import { readEntries, type Entry, type LoadInput, type WarningOptions } from './source.ts'
import { storeObject } from './store-object.ts'

/**
 * Options of `load`.
 *
 * These problems cause a warning, and loading continues:
 *
 * - An object has an unknown field. The field is dropped.
 * - A key appears twice. Its last value is used.
 * - A file is empty.
 * - A manifest has an invalid status.
 * - A dump with a `resourceVersion` and a `creationTimestamp` fails validation. The rules may have changed since the
 *   cluster stored it, so it is still loaded.
 * - A redacted Secret lacks a required key, or would fail to load. Each affected key keeps the value that the server
 *   already has. If there is none, the key gets the text `placeholder` or an empty Docker configuration.
 *
 * A marker such as `***` or `<redacted>` always counts as redaction. A missing key, or a short value that is not valid
 * base64, counts as redaction only if the Secret came from a cluster. Metadata such as a `uid`, `resourceVersion` or
 * `creationTimestamp` shows that it did.
 *
 * A Secret's valid values are never replaced. A valid Secret that looks redacted, for example because `tls.key` is
 * empty, causes a warning. With `strict`, such a Secret loads without an error or a warning.
 */
export interface LoadOptions extends WarningOptions {
  /** Called after each object with the number processed so far and the total. */
  readonly onProgress?: (stored: number, all: number) => void
}

const OPTION_NAMES: OptionNames<LoadOptions> = { strict: true, onWarning: true, onProgress: true }

/** The number of objects to load before yielding to the event loop. */
const LOAD_BATCH_SIZE = 200

const CRD = 'CustomResourceDefinition'
/** Kinds that other objects depend on, in load order. */
const FIRST = [
  CRD,
  'Namespace',
  'ServiceCIDR',
  'PriorityClass',
  'RuntimeClass',
  'StorageClass',
  'IngressClass',
  'ServiceAccount',
]

/**
 * Stores objects, replacing those that exist, and returns them in input order.
 *
 * @throws TypeError for an unknown option or unreadable input, before anything is stored; a LoadError after all valid
 * objects are stored
 */
export async function loadObjects(
  target: LoadTarget,
  input: LoadInput,
  options: LoadOptions = {},
  cache?: LoadCache,
): Promise<readonly KubeObject[]> {
  checkOptionNames('load', options, OPTION_NAMES, remedyFor)
  const entries = await (cache?.entriesOf(input) ?? readEntries(input, options))
  const loader = new Loader(target, options, cache)
  const ordered = entries.toSorted((a, b) => rankOf(a.object) - rankOf(b.object))
  // The server removes a terminating CRD or Namespace as soon as it is empty. So load the objects that belong to it
  // first, and set the deletionTimestamp afterwards.
  const terminating = new Set(ordered.filter(({ object }) => isTerminatingParent(object)))
  for (const [index, entry] of ordered.entries()) {
    await pendingStallChecks()
    await loader.load(entry, terminating.has(entry) ? withoutDeletion(entry.object) : entry.object)
    options.onProgress?.(index + 1, ordered.length)
    if ((index + 1) % LOAD_BATCH_SIZE === 0) await yieldMacrotask()
  }
  for (const entry of terminating) if (loader.stored.has(entry)) await loader.load(entry, entry.object)
  const loaded = entries.flatMap((entry) => loader.stored.get(entry) ?? [])
  if (loader.failures.length > 0) throw newLoadError(loader.failures, loaded, entries.length)
  return loaded
}

function remedyFor(name: string): string | undefined {
  return name === 'namespace' ? 'set metadata.namespace in each object, or it goes to "default"' : undefined
}

class Loader {
  readonly stored = new Map<Entry, KubeObject>()
  readonly failures: LoadFailure[] = []
  readonly #target: LoadTarget
  readonly #options: LoadOptions
  readonly #cache: LoadCache | undefined
  readonly #warned = new Set<string>()

  constructor(target: LoadTarget, options: LoadOptions, cache: LoadCache | undefined) {
    this.#target = target
    this.#cache = cache
    this.#options = options
  }

  async load(entry: Entry, given: KubeObject): Promise<void> {
    const { verbs, loopback } = this.#target
    const { file } = entry
    const skipped = skipWarning(verbs, given)
    if (skipped !== undefined) return this.#warn(describeObject(given, file), skipped)
    let object = given
    try {
      const resource = await resourceOf(verbs, object)
      if (resource.namespaced) {
        object = { ...object, metadata: { ...object.metadata, namespace: object.metadata?.namespace || 'default' } }
        await this.#ensureNamespace(String(object.metadata.namespace))
      }
      const warn = (problems: readonly string[]): void => this.#report(describeObject(object, file), problems)
      warn(entry.warnings)
      const isSecret = resource.builtIn && resource.kind === 'Secret'
      const store = (storable: KubeObject): Promise<KubeObject> =>
        (storable === object && this.#cache?.store(this.#target, entry, resource, object, warn)) ||
        storeObject(verbs, resource, storable, warn)
      // Strict mode never inserts placeholders, so a redacted Secret that needs one is rejected.
      const stored = await (isSecret && this.#options.strict !== true
        ? this.#storeSecret(object, store, warn)
        : store(object))
      if (object.kind === CRD) await loopback.settle(stored)
      // The fixtures discard the result, so it needs no copy.
      this.stored.set(entry, this.#cache ? stored : copyJSON(stored))
    } catch (error) {
      // Abort the whole load if storage is down. Otherwise each remaining object would wait for its own timeout.
      if (error instanceof KVError && error.code !== 'too-large') throw error
      this.failures.push({ object, file, error: toError(error) })
    }
  }

  /** Stores a Secret, and repairs it only if it lacks a required key or is rejected. A valid value is never changed. */
  async #storeSecret(
    given: KubeObject,
    store: (secret: KubeObject) => Promise<KubeObject>,
    warn: Warn,
  ): Promise<KubeObject> {
    const storeRepaired = async (otherwise: () => Promise<KubeObject>): Promise<KubeObject> => {
      const { namespace = '', name } = given.metadata
      // Skip the lookup if the name is not a string. Decoding reports that error later.
      const current =
        name && typeof name === 'string' ? await this.#target.verbs.lookup('', 'secrets', namespace, name) : undefined
      const { secret, warnings } = repairSecret(given, current)
      if (warnings.length === 0) return otherwise()
      const repaired = await store(secret)
      warn(warnings)
      return repaired
    }
    const stored = await (lacksRequiredKey(given)
      ? storeRepaired(() => store(given))
      : store(given).catch((error: Error) => {
          if (error instanceof KVError) throw error
          return storeRepaired(() => Promise.reject(error))
        }))
    warn(redactionWarnings(given, stored))
    return stored
  }

  async #ensureNamespace(name: string): Promise<void> {
    const { verbs } = this.#target
    if ((await verbs.lookup('', 'namespaces', '', name)) !== undefined) return
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
    await storeObject(verbs, await resourceOf(verbs, namespace), namespace, () => undefined)
  }

  #report(subject: string, problems: readonly string[]): void {
    if (this.#options.strict === true && problems.length > 0) throw newBadRequest(problems.join(', '))
    for (const problem of problems) this.#warn(subject, problem)
  }

  #warn(subject: string, problem: string): void {
    const { onWarning = printWarning } = this.#options
    const message = `load ${subject}: ${problem}`
    if (!this.#warned.has(message)) onWarning(message)
    this.#warned.add(message)
  }
}

function rankOf(object: KubeObject): number {
  const index = FIRST.indexOf(object.kind!)
  if (index >= 0) return index - FIRST.length - 1
  // Load Services with a fixed IP before other Services, which could otherwise be allocated that IP. Load IPAddresses
  // last, so that they replace the ones that were created for the Services.
  if (object.kind === 'Service' && fieldsAt(object, 'spec')?.['clusterIP']) return -1
  return object.kind === 'IPAddress' ? 1 : 0
}

function isTerminatingParent({ kind, metadata }: KubeObject): boolean {
  return (kind === CRD || kind === 'Namespace') && metadata?.deletionTimestamp != null
}

function withoutDeletion({ status: _status, ...object }: KubeObject): KubeObject {
  const { deletionTimestamp: _timestamp, ...metadata } = object.metadata
  return { ...object, metadata }
}
