import { describeValue, suggest, withMethods } from '../../lib/validate.ts'
import { type BuiltInTypes, SCHEMAS } from './built-in.generated.ts'

/** The part of zod that `builtIn` calls. */
interface Zod<Unknown> {
  unknown(): Unknown
}

/**
 * Returns a zod schema for a built-in type, such as `JobTemplateSpec`, `ResourceRequirements`, `LabelSelector`,
 * `ObjectReference`, `Quantity` or `IntOrString`. `Conditions` is the standard `status.conditions`. The other names are
 * those of `@freshread/client/types`.
 *
 * The CRD gets the type's structural schema, so the server checks the value. zod itself accepts any value. Embedded
 * metadata keeps its name, generateName, namespace, labels, annotations and finalizers.
 *
 * The server applies the kind's own validation only when you create the real object. It also does not normalize
 * quantities, so `cpu: 1` reads back as a number although its type is `string`.
 *
 * @example
 * ```ts
 * const spec = z.object({ jobTemplate: builtIn(z, 'JobTemplateSpec') })
 * const status = z.object({ conditions: builtIn(z, 'Conditions').optional() })
 * ```
 */
export function builtIn<Unknown, Name extends keyof BuiltInTypes>(
  z: Zod<Unknown>,
  name: Name,
): Unknown & { _zod: { input: BuiltInTypes[Name]; output: BuiltInTypes[Name] } }
/**
 * Returns the JSON Schema of a built-in type, to attach as metadata in any schema library.
 *
 * @example
 * ```ts
 * const jobTemplate = v.pipe(v.custom<JobTemplateSpec>(() => true), v.metadata(builtIn('JobTemplateSpec')))
 * ```
 */
export function builtIn(name: keyof BuiltInTypes): Record<string, unknown>
export function builtIn(first: unknown, name?: string): unknown {
  if (name === undefined) return schemaOf(first)
  const schema = withMethods('unknown').test(first) ? (first as Zod<{ meta?(data: object): unknown }>).unknown() : {}
  if (schema.meta) return schema.meta(schemaOf(name))
  throw new TypeError(
    `builtIn: the first argument must be zod 4; in other libraries, use builtIn('${name}') as metadata`,
  )
}

function schemaOf(name: unknown): Record<string, unknown> {
  const schemas = JSON.parse(SCHEMAS) as Record<string, unknown>
  if (typeof name !== 'string' || !Object.hasOwn(schemas, name)) {
    const remedy = typeof name === 'string' ? suggest(name, Object.keys(schemas)) : ''
    const hint = remedy.endsWith('?') ? remedy : 'use a name from @freshread/client/types, such as "PodTemplateSpec"'
    throw new TypeError(`builtIn: unknown type ${describeValue(name)}; ${hint}`)
  }
  const expand = (type: string): Record<string, unknown> =>
    JSON.parse(JSON.stringify(schemas[type]), (_key, value: { $ref?: string }) => {
      if (!value.$ref) return value
      const { $ref, ...own } = value
      return { ...expand($ref), ...own }
    }) as Record<string, unknown>
  return expand(name)
}
