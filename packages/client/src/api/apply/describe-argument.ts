import { describeSecret, isRecord } from '../../lib/validate.ts'

/** Names the type of a refused argument without its content, which may be a Secret's. */
export function describeArgument(value: unknown): string {
  if (!value || typeof value !== 'object' || isRecord(value) || Array.isArray(value)) return describeSecret(value)
  const type = Object.prototype.toString.call(value).slice('[object '.length, -1)
  return type === 'Promise' ? 'a promise; await it' : `an instance of ${type}`
}
