// Makes untrusted text safe to log. Text from a server, a manifest or a container can have any length, and can contain
// terminal control sequences.
import { escapeControls } from '@freshread/core/apiserver'

export { escapeControls }

const MAX_QUOTED_LENGTH = 300
const MAX_LINE_LENGTH = 2000

/** Shortens, escapes and quotes untrusted text for use within a message. */
export function quoted(text: string): string {
  return escapeControls(JSON.stringify(shorten(text, MAX_QUOTED_LENGTH)))
}

/** Returns a message as one line of limited length. */
export function logLine(message: string): string {
  const joined = shorten(message, MAX_LINE_LENGTH).replaceAll(/[\t\n\r]\s*/g, ' ')
  return shorten(escapeControls(joined), MAX_LINE_LENGTH)
}

/** Shortens text by cutting out the middle, because the end of a message says how to fix the problem. */
function shorten(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text
  const tail = Math.floor(maxLength / 3)
  return `${text.slice(0, maxLength - tail - 1)}…${text.slice(-tail)}`
}
