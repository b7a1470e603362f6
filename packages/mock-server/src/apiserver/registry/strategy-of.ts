import { emptyObjectOf } from '../../lib/go/zero-value.ts'
import { ensureFields, type Fields } from '../resources/fields.ts'
import type { Strategy, StrategyContext } from '../resources/strategy.ts'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import { isMain } from './common.ts'
import { applyDefaults } from './defaults/apply-defaults.ts'
import { dropDisabledPodFields, fieldsAtPath } from './disabled-fields.ts'
import type { KindRecord } from './kind.ts'
import { withCapabilities } from '../../lib/validation/capabilities.ts'
import { dropGatedFields } from './gated-fields.ts'

/** Builds the strategy for one version of a kind, from the kind's record and that version's schema. */
export function strategyOf(kind: KindRecord, schema: SchemaNode | undefined): Strategy {
  const validated = { ...kind, ...withRequiredFields(kind) }
  return {
    ...validated,
    ...withServerCapabilities(validated),
    ...withoutDisabledFields(kind),
    ...(kind.storedAsJson !== true && { canonicalize: nullifyEmptyLists }),
    ...(schema !== undefined && {
      defaultRequest: (object, clock, isComplete) =>
        applyDefaults(object, schema, { own: kind.defaults, clock, isComplete }),
      emptyObject: () => emptyFields(schema, kind),
    }),
  }
}

function withRequiredFields({ requiredFields, validate, validateUpdate }: KindRecord): Partial<Strategy> {
  if (requiredFields === undefined) return {}
  return {
    validate: (object, context) => [...requiredFields(object), ...(validate?.(object, context) ?? [])],
    validateUpdate(object, current, context) {
      const errors = validateUpdate?.(object, current, context) ?? []
      return isMain(context) ? [...requiredFields(object), ...errors] : errors
    },
  }
}

function withServerCapabilities({ podSpec, validate, validateUpdate }: KindRecord): Partial<Strategy> {
  return {
    ...(validate && { validate: (object, context) => withCapabilities(context, () => validate(object, context)) }),
    ...(validateUpdate && {
      validateUpdate(object, current, context) {
        const given = podSpec ? { ...context, storedPodSpec: fieldsAtPath(current, podSpec) } : context
        return withCapabilities(given, () => validateUpdate(object, current, context))
      },
    }),
  }
}

function withoutDisabledFields(kind: KindRecord): Partial<Strategy> {
  const { podSpec, gatedFields, prepareForCreate, prepareForUpdate } = kind
  if (podSpec === undefined && gatedFields === undefined) return {}
  const drop = (object: object, current: object | undefined, { enabled }: StrategyContext): void => {
    if (podSpec !== undefined) dropDisabledPodFields(object, current, podSpec, enabled)
    if (gatedFields !== undefined) dropGatedFields(gatedFields, object, current, enabled)
  }
  return {
    prepareForCreate(object, context) {
      drop(object, undefined, context)
      return prepareForCreate?.(object, context)
    },
    prepareForUpdate(object, current, context) {
      drop(object, current, context)
      return prepareForUpdate?.(object, current, context)
    },
  }
}

/** Fields that may hold arbitrary JSON, in which empty lists are preserved. */
const FREE_FORM: ReadonlySet<string> = new Set(['data', 'metadata', 'parameters'])

/**
 * Replaces empty lists with `null`, because upstream stores protobuf, which cannot distinguish empty from unset.
 *
 * @param stored the stored object, on an update. Subtrees that `value` shares with it are skipped, because they already
 *   have no empty lists.
 */
function nullifyEmptyLists(value: object, stored?: object | null): void {
  if (Array.isArray(value)) {
    const before = stored as readonly unknown[] | null | undefined
    for (let i = 0; i < value.length; i++) value[i] = withoutEmptyLists(value[i], before?.[i])
    return
  }
  const before = stored as Fields | null | undefined
  for (const name in value) {
    const item = (value as Fields)[name]
    if (typeof item !== 'object' || item === null || FREE_FORM.has(name)) continue
    const settled = withoutEmptyLists(item, before?.[name])
    if (settled !== item) (value as Fields)[name] = settled
  }
}

function withoutEmptyLists(item: unknown, stored: unknown): unknown {
  if (typeof item !== 'object' || item === null || item === stored) return item
  if (Array.isArray(item) && item.length === 0) return null
  nullifyEmptyLists(item, stored as object | null | undefined)
  return item
}

function emptyFields(schema: SchemaNode, { countsReplicas }: KindRecord): Record<string, unknown> {
  const { metadata: _metadata, ...fields } = emptyObjectOf(schema) ?? {}
  if (countsReplicas === true) fields['spec'] = { replicas: 0, ...ensureFields(fields, 'spec') }
  return fields
}
