import { Decoder, type OnDuplicate, type ParsedYAML } from './decode.ts'
import { EventReader } from './events.ts'
import { readNodes } from './nodes.ts'
import { openText } from './reader.ts'
import { Scanner } from './scanner.ts'

export { YAMLSyntaxError } from './cursor.ts'
export type { ParsedYAML } from './decode.ts'

/*
 * A YAML parser that matches the rules and errors of `go.yaml.in/yaml/v2`, which Kubernetes uses. Existing JavaScript
 * parsers do not fit: they implement YAML 1.2, so they disagree with go-yaml on which input is valid. They also need
 * minutes or gigabytes for some 3 MB documents. This parser needs linear time and memory, and limits alias expansion.
 */

/**
 * Parses the first YAML document like `sigs.k8s.io/yaml`, with YAML 1.1 booleans (`on`, `y`), octal numbers and merge
 * keys. If a key is repeated, its last value wins. Throws {@link YAMLSyntaxError} for invalid input.
 *
 * @param exact if true, an integer above the int64 range is returned as a JSONNumber instead of being rounded to a
 * float. The caller can then accept or reject it according to the field's type
 */
export function parseYAML(input: string | Uint8Array, exact = false): ParsedYAML {
  for (const document of readDocuments(input, exact)) return document
  return { value: null, duplicates: [] }
}

interface ReadOptions {
  /**
   * Controls which keys count as duplicates, and does not affect the parsed values. By default, a key that is set both
   * directly and by a merge key (`<<`) is a duplicate, as in the API server's field validation. With this option, only a
   * key that is written twice in one map is a duplicate.
   */
  readonly allowOverrides?: boolean
  /** Called for each duplicate key, before the key's earlier value is overwritten. */
  readonly onDuplicate?: OnDuplicate
  /** Receives the 1-based line on which each document's content starts, before the document is decoded. */
  readonly onStart?: (line: number) => void
}

/** Parses each YAML document in turn. Throws {@link YAMLSyntaxError} for invalid input. */
export function* readDocuments(
  input: string | Uint8Array,
  exact = false,
  { allowOverrides = false, onDuplicate, onStart }: ReadOptions = {},
): Generator<ParsedYAML> {
  const events = new EventReader(new Scanner(openText(input)))
  for (let root = readNodes(events); root !== undefined; root = readNodes(events)) {
    onStart?.(root.line + 1)
    yield new Decoder(exact, allowOverrides, onDuplicate).decode(root)
  }
}
