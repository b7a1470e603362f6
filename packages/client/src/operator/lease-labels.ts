import { createHash } from 'node:crypto'

const MAX_LABEL_LENGTH = 63
const HASH_LENGTH = 8

/** The labels of an operator's Leases. Only a shard's Lease has the number of shards. */
export function leaseLabels(operator: string, shards?: number): Record<string, string> {
  return { 'freshread.dev/operator': labelValue(operator), ...(shards && { 'freshread.dev/shards': String(shards) }) }
}

/** Shortens a name that is too long for a label value, and appends a hash to keep it unique. */
function labelValue(name: string): string {
  if (name.length <= MAX_LABEL_LENGTH) return name
  const hash = createHash('sha256').update(name).digest('hex').slice(0, HASH_LENGTH)
  return `${name.slice(0, MAX_LABEL_LENGTH - HASH_LENGTH - 1)}-${hash}`
}
