// Helpers that inspect a thrown value without throwing. An application can throw anything, and a second exception would
// hide the first, or end a loop that should retry.

/** Returns `undefined` if `read` fails, because a getter throws or a field has an unexpected type. */
export function tryRead<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}

/** Returns a view of any value's fields, in which a field whose getter throws is `undefined`. */
export function fieldsOf(thrown: unknown): Readonly<Record<string, unknown>> {
  return new Proxy({}, { get: (_, name) => tryRead((): unknown => Reflect.get(Object(thrown) as object, name)) })
}
