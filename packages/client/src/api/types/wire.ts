/** The fields that client-node's models rename, and their names in JSON. */
interface RenamedFields {
  _continue: 'continue'
  _default: 'default'
  _enum: 'enum'
  _from: 'from'
  _int: 'int'
  x_kubernetes_embedded_resource: 'x-kubernetes-embedded-resource'
  x_kubernetes_int_or_string: 'x-kubernetes-int-or-string'
  x_kubernetes_list_map_keys: 'x-kubernetes-list-map-keys'
  x_kubernetes_list_type: 'x-kubernetes-list-type'
  x_kubernetes_map_type: 'x-kubernetes-map-type'
  x_kubernetes_preserve_unknown_fields: 'x-kubernetes-preserve-unknown-fields'
  x_kubernetes_validations: 'x-kubernetes-validations'
}

/** A model field's JSON name. `ref` and `schema` get a `$` only in `V1JSONSchemaProps`; elsewhere they are real names. */
type WireKey<Model, Key> = Key extends keyof RenamedFields
  ? RenamedFields[Key]
  : Key extends 'ref' | 'schema'
    ? 'x_kubernetes_list_type' extends keyof Model
      ? `$${Key}`
      : Key
    : Key

/**
 * A model of `@kubernetes/client-node` as JSON: in `Wire<V1Pod>`, timestamps are strings, and fields such as `_default`
 * have their real names.
 *
 * Unlike the inferred types, it does not know which lists can be null. If you call client-node itself through the
 * adapter, you get real models and do not need `Wire`.
 */
export type Wire<Model> = unknown extends Model
  ? Model
  : Model extends Date
    ? string
    : Model extends readonly unknown[]
      ? { [Index in keyof Model]: Wire<Model[Index]> }
      : Model extends object
        ? { [Key in keyof Model as WireKey<Model, Key>]: Wire<Model[Key]> | UnsetTime<Key, Model[Key]> }
        : Model

/** Adds `null` to optional timestamps. The server sends it for many, such as a condition's `lastProbeTime`. */
type UnsetTime<Key, Value> = Key extends 'creationTimestamp' | 'deletionTimestamp'
  ? never
  : undefined extends Value
    ? Value extends Date
      ? null
      : never
    : never

type CreationTimestamp<T> = T extends { metadata?: { creationTimestamp?: infer Time } } ? Time : unknown

/** Resolves to `Value` if `T` declares timestamps as Dates, as client-node's models do. Otherwise it is `never`. */
export type IfDateModel<T, Value> = [CreationTimestamp<T>] extends [Date | undefined] ? Value : never
