import { EVERYTHING_CHANGED, type Pin, formatPin, parsePinTable, toTable } from './pins.ts'
import { decodeFacts, encodeFacts, factsForToken } from './token-facts.ts'

/*
 * A token is `v2_` and the base64 of a pin table, with `@time` after each pin that comes from a write. A token without
 * the prefix has no times. Base64 has no underscore, so the formats cannot be confused.
 *
 * A pin's facts follow `!_p`, or `!_c` if live reads must be consistent. A reader that does not know them sees only the
 * `!`, and so stays correct.
 */
const PREFIX = 'v2_'
const ANY_PREFIX = /^v\d{1,4}_/
const FACTS_MARK = /^!_([pc])(.{0,2048})$/

/** Leaves room for other cookies and headers. */
const MAX_WRITTEN_LENGTH = 2048
/** Much higher, because the first release wrote tokens of any length. */
const MAX_READ_LENGTH = 512 * 1024

/** More facts than this never fit. */
const MAX_FACTS = 64

/** Encodes pins as a header-safe string, with as much detail as fits. */
export function encodeToken(pins: readonly Pin[]): string {
  const hashed = pins.map((pin) => ({ ...pin, facts: pin.facts && factsForToken(pin.facts) }))
  const longest = Math.max(1, ...hashed.map(({ facts }) => facts?.length ?? 0))
  // Halving leaves room for the next writes, so that the folded facts keep their ids for a while.
  for (let kept = Math.min(MAX_FACTS, longest); kept >= 0.5; kept /= 2) {
    const token = encodeTable(hashed, (pin) => formatWithFacts(pin, Math.floor(kept)))
    if (token) return token
  }
  return encodeTable(pins, formatPin) ?? encodeTable([EVERYTHING_CHANGED], formatPin)!
}

/** Returns `undefined` if the token would be too long. */
function encodeTable(pins: readonly Pin[], format: (pin: Pin) => string): string | undefined {
  const table = toTable(pins, (pin) => format(pin) + (pin.writtenAt === undefined ? '' : `@${pin.writtenAt}`))
  const token = PREFIX + btoa(escapeNonAscii(JSON.stringify(table)))
  return token.length > MAX_WRITTEN_LENGTH ? undefined : token
}

function formatWithFacts(pin: Pin, kept: number): string {
  const { version = '', needsConsistentRead, facts } = pin
  return facts ? `${version}!_${needsConsistentRead ? 'c' : 'p'}${encodeFacts(facts, kept)}` : formatPin(pin)
}

function readFacts(mark: string): Partial<Pin> | undefined {
  const [, liveReads, text] = FACTS_MARK.exec(mark) ?? []
  const facts = text === undefined ? undefined : decodeFacts(text)
  return facts && { facts, needsConsistentRead: liveReads === 'c' }
}

/** Decodes a token of any release. Throws a TypeError for anything else. */
export function decodeToken(token: string, now: number): Pin[] {
  if (token?.length > MAX_READ_LENGTH) {
    throw new TypeError(`Invalid session token: ${token.length} characters exceed the limit of ${MAX_READ_LENGTH}`)
  }
  const prefix = ANY_PREFIX.exec(token)?.[0]
  if (prefix && prefix !== PREFIX) {
    throw new TypeError(`Invalid session token: unknown format version "${prefix}"; upgrade @freshread/client`)
  }
  try {
    const pins = parsePinTable(JSON.parse(atob(token.replace(ANY_PREFIX, ''))), readFacts)
    return prefix ? pins : pins.map((pin) => ({ ...pin, writtenAt: now }))
  } catch (cause) {
    throw new TypeError('Invalid session token: expected a value from session.toToken()', { cause })
  }
}

/** `btoa` accepts only Latin-1. */
function escapeNonAscii(json: string): string {
  return json.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
