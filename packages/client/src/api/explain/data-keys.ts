// The server's error for a bad value in a ConfigMap or Secret does not name its key.
import { quoted } from '../../lib/log-text.ts'
import { jsonOf } from '../../lib/platform.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { isRecord } from '../../lib/validate.ts'
import { areKeysSecret } from '../../protocol/redaction.ts'

/** Returns a phrase such as ` of "data.port"` for the first bad value in these maps, or else an empty string. */
export function ofBadKey(body: unknown, fields: readonly string[], isBad: (value: unknown) => boolean): string {
  for (const field of fields) {
    const map = fieldsOf(jsonOf(body))[field]
    if (!isRecord(map)) continue
    const key = Object.entries(map).find(([, value]) => value !== null && isBad(value))?.[0]
    if (key && !areKeysSecret(Object.keys(map))) return ` of ${quoted(`${field}.${key}`)}`
  }
  return ''
}

/** Go requires the padding, and ignores line breaks. */
export function isNotBase64(value: unknown): boolean {
  const text = String(value).replace(/[\r\n]/g, '')
  return typeof value !== 'string' || text.length % 4 > 0 || !/^[a-z\d+/]*={0,2}$/i.test(text)
}
