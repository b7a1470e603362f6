import type { SessionOptions } from '@freshread/client'
import { RECOMMENDED, THREE_FLAGS } from '../wiring/recommended.ts'
import type { CacheScript } from './script.ts'

const RESILIENT: readonly SessionOptions[] = [{ resilient: true }, RECOMMENDED, THREE_FLAGS]

/** The options of every session of a script. */
export function sessionOptionsOf({ resilient, seed, hasCrowds }: CacheScript): SessionOptions {
  if (!resilient) return { resilient }
  if (hasCrowds) return RECOMMENDED
  // The offset pairs each set of options with each steady lag, which also cycles through three values.
  return RESILIENT[(seed + Math.floor(seed / RESILIENT.length)) % RESILIENT.length]!
}
