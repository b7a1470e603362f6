// The build bundles core's reader into this chunk, so the client has no runtime dependency on core.
import { scanManifestDocuments } from '@freshread/core/apiserver'
import { messageOf } from '../../lib/platform.ts'
import { bigintsToNumbers } from '../../protocol/json.ts'
import { mentionsSecret, withoutQuotations } from '../../protocol/redaction.ts'

const MAX_MANIFEST_LENGTH = 64 * 2 ** 20

export interface TextDocument {
  readonly value: unknown
  /** The first line, from 1. */
  readonly line: number
}

/** Parses YAML or JSON documents as kubectl does, skipping empty ones. */
export function parseManifestText(
  text: string,
  caller = 'apply',
  onDuplicate?: (map: object, key: string) => void,
): TextDocument[] {
  if (text.length > MAX_MANIFEST_LENGTH) {
    throw new RangeError(`${caller}: the manifest exceeds the limit of 64 MiB; split it over several calls`)
  }
  const documents: TextDocument[] = []
  let line = 1
  try {
    for (const value of scanManifestDocuments(text, onDuplicate, (start) => (line = start))) {
      bigintsToNumbers(value)
      if (value !== null) documents.push({ value, line })
    }
  } catch (cause) {
    throw invalidDocument(`${caller}: document ${documents.length + 1}`, line, cause, mentionsSecret(text))
  }
  return documents
}

function invalidDocument(location: string, line: number, cause: unknown, hasSecret: boolean): TypeError {
  const problem = hasSecret ? withoutQuotations(messageOf(cause)) : messageOf(cause)
  const start = /yaml: line \d/.test(problem) ? '' : ` (the document starts at line ${line})`
  // The parser's own error is left out if it quotes a value.
  return new TypeError(`${location}: ${problem}${start}`, problem === messageOf(cause) ? { cause } : {})
}
