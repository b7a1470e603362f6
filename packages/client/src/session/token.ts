import { EVERYTHING_CHANGED, type Pin, formatPin, parsePinTable, toTable } from './pins.ts'

/*
 * A token is `v2_` and the base64 of a pin table, with `@time` after each pin that comes from a write. Earlier releases
 * wrote neither prefix nor times. Base64 has no underscore, so the formats cannot be confused.
 */
const PREFIX = 'v2_'
const ANY_PREFIX = /^v\d{1,4}_/

/** Leaves room for other cookies and headers. */
const MAX_WRITTEN_LENGTH = 2048
/** Much higher, because the first release wrote tokens of any length. */
const MAX_READ_LENGTH = 512 * 1024

/** Encodes pins as a header-safe string. If they do not fit, the token requires consistent reads instead. */
export function encodeToken(pins: readonly Pin[]): string {
  const table = toTable(pins, (pin) => formatPin(pin) + (pin.writtenAt === undefined ? '' : `@${pin.writtenAt}`))
  const token = PREFIX + btoa(escapeNonAscii(JSON.stringify(table)))
  return token.length > MAX_WRITTEN_LENGTH ? encodeToken([EVERYTHING_CHANGED]) : token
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
    const pins = parsePinTable(JSON.parse(atob(token.replace(ANY_PREFIX, ''))))
    return prefix ? pins : pins.map((pin) => ({ ...pin, writtenAt: now }))
  } catch (cause) {
    throw new TypeError('Invalid session token: expected a value from session.toToken()', { cause })
  }
}

/** `btoa` accepts only Latin-1. */
function escapeNonAscii(json: string): string {
  return json.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
