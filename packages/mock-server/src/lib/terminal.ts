// Everything that the server prints passes through this module, which escapes terminal control characters. Messages quote
// manifests, requests and flags, any of which may contain such characters.
import { escapeControls } from '@freshread/core/apiserver'

export { escapeControls }

/** Like {@link escapeControls}, but keeps line breaks. Use it for multi-line text, such as a stack trace. */
export function escapeLines(text: string): string {
  return text.split(/\r?\n/).map(escapeControls).join('\n')
}

/** Prints a warning on one line, so that user input quoted in the warning cannot look like a separate message. */
export function printWarning(message: string): void {
  console.warn(escapeControls(message))
}

/** Like {@link printWarning}, but keeps line breaks. */
export function printLongWarning(message: string): void {
  console.warn(escapeLines(message))
}

/** Prints an error or a notice to stderr, and keeps its line breaks. */
export function printError(message: string): void {
  console.error(escapeLines(message))
}

/** Prints a command's result to stdout, and keeps its line breaks. */
export function printOutput(message: string): void {
  console.log(escapeLines(message))
}
