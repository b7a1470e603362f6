import { memoize } from '../../../lib/memoize.ts'
import { headerText } from '../../wire/header-text.ts'

/** The maximum length of a manager's name, in bytes (`pkg/apis/meta/v1/validation: FieldManagerMaxLength`). */
const FIELD_MANAGER_MAX_LENGTH = 128

const printable = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u
/** Matches short printable ASCII names, which need no filtering or truncation. */
const plain = /^[ -~]{0,128}$/
const encoder = new TextEncoder()

/**
 * Returns the `fieldManager` parameter, or else a manager name derived from the User-Agent
 * (`pkg/endpoints/handlers/create.go: managerOrUserAgent`). The derived name is the text before the first slash, without
 * unprintable characters and truncated to 128 bytes.
 */
export function managerOrUserAgent(fieldManager: string | undefined, userAgent: string | undefined): string {
  return fieldManager || nameOfAgent(userAgent ?? '')
}

const nameOfAgent = memoize(readAgent, { most: 100, longest: 500 })

function readAgent(userAgent: string): string {
  const agent = headerText(userAgent.split('/', 1)[0]!)
  if (plain.test(agent)) return agent
  let name = ''
  let bytes = 0
  for (const char of agent) {
    if (!printable.test(char)) continue
    bytes += encoder.encode(char).length
    if (bytes > FIELD_MANAGER_MAX_LENGTH) break
    name += char
  }
  return name
}
