import { onceForEach } from '../../../lib/memoize.ts'
import { decodeObject } from '../../../lib/go/decode-object.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'

/**
 * What an empty object of a built-in kind has in it: the structs and the other fields that Go always writes.
 * A create is compared with it, which is why nobody owns the `spec` of a Deployment itself, but whoever creates
 * a ConfigMap owns its `data`.
 */
export const zeroObject: (schema: SchemaNode) => Readonly<Record<string, unknown>> = onceForEach(
  (schema) => decodeObject({}, schema, { mode: 'Ignore' }).object,
)
