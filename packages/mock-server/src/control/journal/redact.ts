const MASK = '<masked>'

const SECRET_HEADER = /cookie|token|secret|password|api-?key|auth|jwt|assertion/i
/**
 * Matches a JWT, either plain or base64-encoded as in a Secret. It also matches a partial JWT, because a recorded body
 * may be truncated.
 */
const JWT = /eyJhbGci[\w.-]*|eyJ[\w-]{8,2000}\.eyJ[\w.-]*|ZXlKaGJHY2[\w+/=]*/g
/** A JSON field such as `token` or `token-secret`. */
const TOKEN_FIELD = /("[\w.-]{0,253}token[\w.-]{0,253}"\s*:\s*")((?:[^"\\]|\\.)*)/gi
/** Fields that may contain a copy of a token: kubectl's last-applied annotation, and the `value` of a JSON patch operation. */
const OPAQUE_FIELD = /("(?:kubectl\.kubernetes\.io\/last-applied-configuration|value)"\s*:\s*")((?:[^"\\]|\\.)*)/g
const CARRIES_TOKENS = /\/(tokenreviews|secrets|serviceaccounts\/[^/]+\/token)(\/|$)/

/** Masks credentials in request headers. */
export function redactHeaders(headers: Readonly<Record<string, string | undefined>>): Record<string, string> {
  return Object.fromEntries(Object.entries(headers).map(([name, value = '']) => [name, redactHeader(name, value)]))
}

function redactHeader(name: string, value: string): string {
  if (name.endsWith('authorization')) return value.replace(/(?<=^\S+ ).*|^\S+$/, MASK)
  if (name !== ':authority' && SECRET_HEADER.test(name)) return MASK
  return value.replace(/(?<=bearer\.authorization\.k8s\.io\.)[^\s,]+/g, MASK).replace(JWT, MASK)
}

/** Masks tokens in a body with `*`, byte for byte, so that JSON and protobuf stay decodable. */
export function redactBody(path: string, bytes: Uint8Array): Uint8Array {
  let text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
  if (CARRIES_TOKENS.test(path)) {
    // Mask the whole body unless it is JSON, because token fields cannot be located in YAML, protobuf or compressed data.
    const isJSON = /^\s*(\[\s*)?\{\s*"/.test(text)
    text = isJSON ? text.replace(TOKEN_FIELD, maskField).replace(OPAQUE_FIELD, maskField) : mask(text)
  }
  return Uint8Array.from(text.replace(JWT, mask), (character) => character.charCodeAt(0))
}

const mask = (text: string): string => '*'.repeat(text.length)
const maskField = (_match: string, name: string, value: string): string => name + mask(value)
