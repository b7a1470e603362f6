import { Decoder, type ParsedYAML } from './decode.ts'
import { EventReader } from './events.ts'
import { readNodes } from './nodes.ts'
import { openText } from './reader.ts'
import { Scanner } from './scanner.ts'

export { YAMLSyntaxError } from './cursor.ts'
export type { ParsedYAML } from './decode.ts'

/*
 * YAML as `go.yaml.in/yaml/v2` reads it, within whose rules and errors clients of Kubernetes live. The parsers there are
 * for JavaScript read YAML 1.2, take and refuse other texts, and need minutes or gigabytes for some of 3 MB. Here the
 * time and memory for a text grow with its length, and what aliases add is bounded.
 */

/**
 * Reads the first document of a YAML text as `sigs.k8s.io/yaml` does: YAML 1.1 booleans (`on`, `y`), octal numbers,
 * merge keys. Of a key that is there twice the last value counts. Throws a {@link YAMLSyntaxError}.
 *
 * @param exact integers that no int64 holds stay as they are written, for a Go type to refuse or to take
 */
export function parseYAML(input: string | Uint8Array, exact = false): ParsedYAML {
  for (const document of readDocuments(input, exact)) return document
  return { value: null, duplicates: [] }
}

/** Reads all documents of a YAML text, one after the other. Throws a {@link YAMLSyntaxError}. */
export function* readDocuments(input: string | Uint8Array, exact = false): Generator<ParsedYAML> {
  const events = new EventReader(new Scanner(openText(input)))
  for (let root = readNodes(events); root !== undefined; root = readNodes(events)) yield new Decoder(exact).decode(root)
}
