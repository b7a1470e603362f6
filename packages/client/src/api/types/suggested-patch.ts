import type { DeepPartial } from './inference.ts'

/**
 * Any value, with the fields of `T` for an editor to offer. A plain `unknown` would absorb the other members.
 * `Patch` is a type parameter of the method, so that `Parameters<…>` still gives `unknown`.
 * An overload would leave the parameters of a mock untyped without `noImplicitAny`.
 */
export type SuggestedPatch<T, Patch> =
  | Patch
  | DeepPartial<T>
  | readonly {
      op: 'add' | 'remove' | 'replace' | 'move' | 'copy' | 'test'
      path: string
      value?: unknown
      from?: string
    }[]
  | {}
  | null
  | undefined
