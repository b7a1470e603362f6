import type { DeepPartial } from './inference.ts'

/**
 * Accepts any patch, and makes an editor suggest the fields of `T`. The union avoids `unknown`, which would absorb its
 * other members.
 *
 * `Patch` is a type parameter of the method, so that `Parameters<…>` still gives `unknown`. An overload is no
 * alternative: without `noImplicitAny`, it would leave the parameters of a mock untyped.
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
