import type { DeepPartial } from './inference.ts'

/**
 * Accepts any patch, and makes an editor suggest the fields of `T`. It uses `{} | null | undefined` in place of
 * `unknown`, because a union with `unknown` loses all suggestions.
 *
 * `Patch` is the method's type parameter. It keeps the patch's type `unknown` in `Parameters<…>`. An overload could do
 * that too, but a mock's parameters would then be untyped in projects without `noImplicitAny`.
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
