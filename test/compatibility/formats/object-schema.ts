/** Builds an object's Standard JSON Schema without a schema library, whose version could affect the recording. */
export function objectSchema<T>(properties: Record<keyof T, object>, required: (keyof T)[]): ObjectSchema<T> {
  const toJsonSchema = (): Record<string, unknown> => ({ type: 'object', properties, required })
  return {
    '~standard': {
      version: 1,
      vendor: 'compatibility',
      validate: (value) => ({ value: value as T }),
      jsonSchema: { input: toJsonSchema, output: toJsonSchema },
    },
  }
}

interface ObjectSchema<T> {
  readonly '~standard': {
    readonly version: 1
    readonly vendor: string
    readonly validate: (value: unknown) => { value: T }
    readonly jsonSchema: Record<'input' | 'output', () => Record<string, unknown>>
    readonly types?: { readonly input: T; readonly output: T }
  }
}
