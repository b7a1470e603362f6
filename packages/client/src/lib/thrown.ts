// An application can throw any value. Inspecting it must not throw too, because that would replace the value, or end a
// loop that should retry.

/** Returns `undefined` if `read` fails, because a getter throws or a field has an unexpected type. */
export function tryRead<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

/** The fields of any value. One that cannot be read is `undefined`. */
export function fieldsOf(thrown: unknown): Readonly<Record<string, unknown>> {
  return new Proxy({}, { get: (_, name) => tryRead((): unknown => Reflect.get(Object(thrown) as object, name)) })
}
