import { EVERYTHING_CHANGED, type Pin, formatPin, parsePinTable, toTable } from './pins.ts'
import { decodeFacts, encodeFacts, factsForToken, withFewAttributes } from './token-facts.ts'

/*
 * A token is `v2_` and the base64 of a pin table, with `@time` after each pin that comes from a write. A token without
 * the prefix has no times. Base64 has no underscore, so the formats cannot be confused.
 *
 * A pin's facts follow `!_p`, or `!_c` if reads from the server must be consistent. An older release that cannot parse
 * facts sees only the `!`, and safely treats the whole resource as changed.
 */
const PREFIX = 'v2_'
const ANY_PREFIX = /^v\d{1,4}_/
const FACTS_MARK = /^!_([pc])(.{0,2048})$/

/** Proxies allow 4 kB for all response headers, and the middleware sends a token twice: as a header and as a cookie. */
const MAX_WRITTEN_LENGTH = 1024
/** The limit for decoding is much higher than for encoding, because the first release wrote tokens of any length. */
const MAX_READ_LENGTH = 512 * 1024

/** Base64 encodes three characters as four. */
const MAX_JSON_LENGTH = Math.floor((MAX_WRITTEN_LENGTH - PREFIX.length) / 4) * 3
/**
 * The space that a shortened token leaves free for the next writes. Without it, each write would force a new summary of
 * the older facts, and each replica might need a request to check that summary.
 */
const RESERVED_JSON_LENGTH = 240

/**
 * Encodes pins as a header-safe string, with as much detail as fits. Omitting detail can cause extra requests, but
 * never a stale read.
 */
export function encodeToken(pins: readonly Pin[]): string {
  // Sort by last use. The recipient imports the pins in this order, and so learns which resources are the most recent.
  const ordered = pins
    .map((pin) => ({ ...pin, facts: pin.facts && factsForToken(pin.facts) }))
    .sort((a, b) => lastSequenceOf(a) - lastSequenceOf(b))
  const whole = toJson(ordered, ({ facts }) => facts && encodeFacts(facts, facts.length))
  if (whole.length <= MAX_JSON_LENGTH) return PREFIX + btoa(whole)
  // If the token is still too long, omit the write times. Reads without a resourceVersion then stay consistent.
  const json = shorten(ordered) ?? shorten(ordered.map((pin) => ({ ...pin, writtenAt: undefined })))
  return PREFIX + btoa(json ?? toJson([EVERYTHING_CHANGED], () => undefined))
}

function lastSequenceOf({ facts = [] }: Pin): number {
  return facts.reduce((last, fact) => Math.max(last, fact.sequence), 0)
}

/**
 * Returns the pins as JSON with as many facts as fit. At first, each resource gets only a summary of its facts. The
 * resources then take turns to add one fact in full, starting with the most recently used resource.
 *
 * @returns `undefined` if even the pins without facts are too long
 */
function shorten(pins: readonly Pin[]): string | undefined {
  const encoded = new Map<Pin, string>()
  const current = (): string => toJson(pins, (pin) => encoded.get(pin))
  let room = MAX_JSON_LENGTH - current().length
  if (room < 0) return undefined
  const growing = new Map(
    pins.toReversed().flatMap((pin) => (pin.facts ? [[pin, pin.facts.map(withFewAttributes)]] : [])),
  )
  for (let kept = 0; growing.size > 0; kept++) {
    for (const [pin, facts] of growing) {
      const text = encodeFacts(facts, kept)
      const growth = formatEntry(pin, text).length - formatEntry(pin, encoded.get(pin)).length
      // The reserved space is available only for a resource's summary (`kept` is 0) and one full fact (`kept` is 1).
      const fits = growth <= room - (kept > 1 ? RESERVED_JSON_LENGTH : 0)
      if (fits) {
        encoded.set(pin, text)
        room -= growth
      }
      if (!fits || kept === facts.length) growing.delete(pin)
    }
  }
  return current()
}

function toJson(pins: readonly Pin[], encodedFactsOf: (pin: Pin) => string | undefined): string {
  return escapeNonAscii(JSON.stringify(toTable(pins, (pin) => formatEntry(pin, encodedFactsOf(pin)))))
}

/** Formats one pin. The result needs no JSON escapes, so its length is exactly the space that it occupies. */
function formatEntry(pin: Pin, encodedFacts: string | undefined): string {
  const { version = '', needsConsistentRead, writtenAt } = pin
  const time = writtenAt === undefined ? '' : `@${writtenAt}`
  if (encodedFacts === undefined) return formatPin(pin) + time
  return `${version}!_${needsConsistentRead ? 'c' : 'p'}${encodedFacts}${time}`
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

/** Escapes non-ASCII characters, because `btoa` accepts only Latin-1. */
function escapeNonAscii(json: string): string {
  return json.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
