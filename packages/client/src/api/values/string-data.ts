import { base64OfText } from '../../lib/platform.ts'
import { isRecord } from '../../lib/validate.ts'

/**
 * Returns a Secret with its `stringData` moved into `data`. The server does the same, but only after it has merged the
 * write and recorded the owners. Such a key would overwrite someone else's value without a conflict, and a later apply
 * could not remove it.
 *
 * A value that the server rejects, such as a number, stays in `stringData` for the server to report.
 */
export function moveStringData<T>(secret: T): T {
  const { stringData, ...others } = Object(serialized(secret)) as Record<string, unknown>
  const [texts, data] = [serialized(stringData), serialized(others['data']) ?? {}]
  if (!isRecord(texts) || !isRecord(data)) return secret
  const encoded: [string, unknown][] = Object.entries(data)
  const invalid: [string, unknown][] = []
  for (const [key, value] of Object.entries(texts)) {
    // The server reads null as an empty string. A YAML library may have parsed a timestamp as a Date.
    const text = value === null ? '' : serialized(value)
    if (typeof text === 'string') encoded.push([key, base64OfText(text)])
    else if (text !== undefined) invalid.push([key, value])
  }
  return {
    ...others,
    ...(encoded.length > 0 && { data: Object.fromEntries(encoded) }),
    ...(invalid.length > 0 && { stringData: Object.fromEntries(invalid) }),
  } as T
}

function serialized(value: unknown): unknown {
  const { toJSON } = Object(value) as { toJSON?: unknown }
  return typeof toJSON === 'function' ? toJSON.call(value) : value
}
