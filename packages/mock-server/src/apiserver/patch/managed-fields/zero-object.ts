import { onceForEach } from '../../../lib/memoize.ts'
import { decodeObject } from '../../../lib/go/decode-object.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'

/**
 * The JSON form of a built-in kind's Go zero value: the structs and other fields that Go always serializes. A create is
 * compared with it. That is why no manager owns a Deployment's `spec` itself, while the creator of a ConfigMap owns its
 * `data`.
 */
export const zeroObject: (schema: SchemaNode) => Readonly<Record<string, unknown>> = onceForEach(
  (schema) => decodeObject({}, schema, { mode: 'Ignore' }).object,
)
