import { type Operation, createPatch } from 'rfc6902'

/** Returns the JSON patch that turns one JSON value into another. It is empty if they are equal. */
export function jsonPatch(before: unknown, after: unknown): Operation[] {
  return createPatch(before, after, (input: unknown, output: unknown, pointer) => {
    // Diff arrays by index. The library's search for the shortest edit is recursive and at least quadratic.
    if (!Array.isArray(input) || !Array.isArray(output)) return undefined
    const path = pointer.toString()
    if (input.length !== output.length) return [{ op: 'replace', path, value: output }]
    return input.flatMap((item, index) =>
      jsonPatch(item, output[index]).map((operation) => ({ ...operation, path: `${path}/${index}${operation.path}` })),
    )
  })
}
