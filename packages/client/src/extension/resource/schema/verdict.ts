import { isRecord } from '../../../lib/validate.ts'

/** A schema that may implement Standard Schema. */
export interface Validator {
  readonly '~standard': { readonly validate?: (value: unknown) => unknown }
}

/** Whether the library accepts a value. `undefined` if it cannot validate, or if a refinement throws or is asynchronous. */
export function verdictOf(schema: Validator, value: unknown): boolean | undefined {
  try {
    const result = schema['~standard'].validate?.(value)
    Promise.resolve(result).catch(() => {})
    return isRecord(result) ? !(result as { readonly issues?: unknown }).issues : undefined
  } catch {
    return undefined
  }
}
