// The build bundles core's reader into this chunk, so the client has no runtime dependency on core.
import { scanManifestDocuments } from '@freshread/core/apiserver'
import { messageOf } from '../../lib/platform.ts'
import { bigintsToNumbers } from '../../protocol/json.ts'
import { mentionsSecret, withoutQuotations } from '../../protocol/redaction.ts'

const MAX_MANIFEST_LENGTH = 64 * 2 ** 20

/** Parses YAML or JSON documents as kubectl does, skipping empty ones. */
export function parseManifestText(
  text: string,
  caller = 'apply',
  onDuplicate?: (map: object, key: string) => void,
): unknown[] {
  if (text.length > MAX_MANIFEST_LENGTH) {
    throw new RangeError(`${caller}: the manifest exceeds the limit of 64 MiB; split it over several calls`)
  }
  const documents: unknown[] = []
  try {
    for (const document of scanManifestDocuments(text, onDuplicate)) {
      bigintsToNumbers(document)
      if (document !== null) documents.push(document)
    }
  } catch (cause) {
    throw invalidDocument(`${caller}: document ${documents.length + 1}`, cause, mentionsSecret(text))
  }
  return documents
}

function invalidDocument(location: string, cause: unknown, hasSecret: boolean): TypeError {
  const problem = hasSecret ? withoutQuotations(messageOf(cause)) : messageOf(cause)
  // The parser's own error is left out if it quotes a value.
  return new TypeError(`${location}: ${problem}`, problem === messageOf(cause) ? { cause } : {})
}
