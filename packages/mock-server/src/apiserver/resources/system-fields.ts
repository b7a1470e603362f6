import type { Clock } from '@freshread/core'
import { formatTime } from '../../lib/format-time.ts'

/**
 * Returns a new UUID. It is not cryptographically random, because loading Node's `crypto` module would make a server
 * start about 10% slower.
 */
export function newUid(random: () => number = Math.random): string {
  const [a, b, c, d] = [randomBits(random), randomBits(random), randomBits(random), randomBits(random)]
  const versioned = (b & 0xffff0fff) | 0x4000
  const variant = (c & 0x3fffffff) | 0x80000000
  return `${high(a)}${low(a)}-${high(versioned)}-${low(versioned)}-${high(variant)}-${low(variant)}${high(d)}${low(d)}`
}

function randomBits(random: () => number): number {
  return random() * 2 ** 32
}

const BYTES = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

/** Formats the upper 16 bits of a 32-bit value as hexadecimal digits. */
function high(bits: number): string {
  return BYTES[bits >>> 24]! + BYTES[(bits >>> 16) & 255]!
}

function low(bits: number): string {
  return BYTES[(bits >>> 8) & 255]! + BYTES[bits & 255]!
}

/** The current time as a Kubernetes timestamp: RFC 3339 in UTC, in whole seconds (`apimachinery: metav1.Time`). */
export function timestamp(clock: Clock, offsetSeconds = 0): string {
  return formatTime(clock.now() + offsetSeconds * 1000)
}

/**
 * The characters of a generated name's suffix (`apimachinery: pkg/util/rand`). It has no vowels and no digits that look
 * like vowels, so that a suffix cannot spell a word.
 */
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789'
const SUFFIX_LENGTH = 5
const MAX_GENERATED_NAME_LENGTH = 63

/** Creates a name from a `generateName` (`pkg/storage/names/generate.go: simpleNameGenerator`). */
export function generateName(base: string, random: () => number): string {
  let suffix = ''
  for (let i = 0; i < SUFFIX_LENGTH; i++) suffix += ALPHABET[Math.floor(random() * ALPHABET.length)]
  return base.slice(0, MAX_GENERATED_NAME_LENGTH - SUFFIX_LENGTH) + suffix
}
