import { Decoder, type ParsedYAML } from './decode.ts'
import { EventReader } from './events.ts'
import { readNodes } from './nodes.ts'
import { openText } from './reader.ts'
import { Scanner } from './scanner.ts'

export { YAMLSyntaxError } from './cursor.ts'
export type { ParsedYAML } from './decode.ts'

/*
 * A YAML parser that matches the rules and errors of `go.yaml.in/yaml/v2`, which Kubernetes uses. Existing JavaScript
 * parsers implement YAML 1.2, accept and reject different input, and need minutes or gigabytes for some 3 MB documents.
 * This one needs linear time and memory, and limits alias expansion.
 */

/**
 * Parses the first YAML document like `sigs.k8s.io/yaml`, with YAML 1.1 booleans (`on`, `y`), octal numbers and merge
 * keys. The last duplicate key wins. Throws {@link YAMLSyntaxError}.
 *
 * @param exact returns an integer outside the int64 range as a JSONNumber instead of rounding it to a float, so that
 * the caller can accept or reject it according to the field's type
 */
export function parseYAML(input: string | Uint8Array, exact = false): ParsedYAML {
  for (const document of readDocuments(input, exact)) return document
  return { value: null, duplicates: [] }
}

/**
 * Parses each YAML document in turn. Throws {@link YAMLSyntaxError}.
 *
 * @param options by default, `duplicates` also lists a key that is set both directly and by a merge key (`<<`), as the
 * API server's field validation does. With `allowOverrides`, it lists only keys that are written twice in one map. The
 * option does not affect the parsed values.
 */
export function* readDocuments(
  input: string | Uint8Array,
  exact = false,
  options: { readonly allowOverrides?: boolean } = {},
): Generator<ParsedYAML> {
  yield* scanDocuments(input, exact, options.allowOverrides ?? false)
}

/**
 * Like {@link readDocuments}, but calls `onDuplicate` before a duplicate key overwrites its value in `map`.
 *
 * @param onStart receives the 1-based first line of each document's content, before the document is decoded
 */
export function* scanDocuments(
  input: string | Uint8Array,
  exact: boolean,
  allowOverrides: boolean,
  onDuplicate?: (map: object, key: string) => void,
  onStart?: (line: number) => void,
): Generator<ParsedYAML> {
  const events = new EventReader(new Scanner(openText(input)))
  for (let root = readNodes(events); root !== undefined; root = readNodes(events)) {
    onStart?.(root.line + 1)
    yield new Decoder(exact, allowOverrides, onDuplicate).decode(root)
  }
}
