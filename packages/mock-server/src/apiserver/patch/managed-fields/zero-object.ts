import { onceForEach } from '../../../lib/memoize.ts'
import { decodeObject } from '../../../lib/go/decode-object.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'

/**
 * The JSON form of a built-in kind's Go zero value: the structs and other fields that Go always serializes. The creator of
 * an object owns only the fields that differ from this value. For example, no manager owns a Deployment's `spec` itself,
 * because the zero value has it, but the creator of a ConfigMap owns `data`.
 */
export const zeroObject: (schema: SchemaNode) => Readonly<Record<string, unknown>> = onceForEach(
  (schema) => decodeObject({}, schema, { mode: 'Ignore' }).object,
)
