import { onceForEach } from '../../../lib/memoize.ts'
import { decodeObject } from '../../../lib/go/decode-object.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'

/**
 * Returns a built-in kind's Go zero value as JSON, which contains the structs and other fields that Go always serializes.
 * A create is compared with this value, so the creator owns only the fields that differ from it. For example, a
 * Deployment's zero value already has `spec`, so no manager owns `spec` itself. A ConfigMap's zero value lacks `data`, so
 * the creator owns `data`.
 */
export const zeroObject: (schema: SchemaNode) => Readonly<Record<string, unknown>> = onceForEach(
  (schema) => decodeObject({}, schema, { mode: 'Ignore' }).object,
)
