import { base64OfText } from '../../lib/platform.ts'
import { type Members, type Tree, isDate, isMap, isUnset } from './tree.ts'

/**
 * Moves a Secret's `stringData` into its `data`, in place. The server does the same, but only after the merge, so it would
 * overwrite someone else's value without a conflict. Whatever the server rejects, such as a number, stays for it to report.
 */
export function moveStringData(secret: Members): void {
  const texts = secret.get('stringData')
  const data = secret.get('data') ?? new Map<string, Tree>()
  if (!isMap(texts) || !isMap(data)) return
  for (const [key, value] of texts) {
    // The server reads null as an empty string. A YAML library may have parsed a timestamp.
    const text = isDate(value) ? value.toJSON() : value
    if (typeof text !== 'string' && !isUnset(text)) continue
    data.set(key, base64OfText(text ?? ''))
    texts.delete(key)
  }
  if (data.size > 0) secret.set('data', data)
  if (texts.size === 0) secret.delete('stringData')
}
