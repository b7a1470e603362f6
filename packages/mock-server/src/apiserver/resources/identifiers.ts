import type { ObjectMeta } from '@freshread/core'
import { randomFromKey } from '../../lib/random.ts'
import { generateName, newUid } from './system-fields.ts'

/**
 * Generates the uids and names of one server's objects.
 *
 * With a seed, the values must be reproducible even though concurrent requests can arrive in any order. Each combination
 * of kind, namespace and name (or `generateName`) therefore has its own random sequence.
 */
export class Identifiers {
  /** The number of uids and names so far. */
  generated = 0
  readonly #seed: number | undefined
  /** The number of values that each sequence has produced. */
  readonly #counts = new Map<string, number>()
  readonly #reserved = new Set<string>()

  constructor(seed: number | undefined) {
    this.#seed = seed
  }

  uid(kind: string, metadata: ObjectMeta): string {
    return this.#generate(newUid, 'uid', kind, metadata)
  }

  /** Generates a name by appending a random suffix to `prefix`. `kind` and `metadata` select the random sequence. */
  name(prefix: string, kind: string, metadata: ObjectMeta): string {
    return this.#generate((random) => generateName(prefix, random), `name ${prefix}`, kind, metadata)
  }

  /**
   * Prevents the uid and name of a loaded object from being generated again. The object may come from a server with the
   * same seed, in which case this server would generate the same values.
   */
  reserve(kind: string, { namespace = '', name, uid }: ObjectMeta): void {
    if (this.#seed === undefined) return
    for (const value of [name, uid]) if (value) this.#reserved.add(`${kind}/${namespace}/${value}`)
  }

  /** Restarts every sequence. */
  reset(): void {
    this.#counts.clear()
    this.#reserved.clear()
  }

  #generate(format: (random: () => number) => string, purpose: string, kind: string, metadata: ObjectMeta): string {
    this.generated++
    if (this.#seed === undefined) return format(Math.random)
    const collection = `${kind}/${metadata.namespace ?? ''}`
    const sequence = `${purpose} ${collection}/${metadata.name || metadata.generateName || ''}`
    for (;;) {
      const count = this.#counts.get(sequence) ?? 0
      this.#counts.set(sequence, count + 1)
      const value = format(randomFromKey(`${this.#seed} ${count} ${sequence}`))
      if (!this.#reserved.has(`${collection}/${value}`)) return value
    }
  }
}
