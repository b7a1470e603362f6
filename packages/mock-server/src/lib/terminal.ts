// Everything that the server prints passes through this module, because messages quote manifests, requests and flags.

/** C0 and C1 controls except the tab, line and paragraph separators, and the characters that reorder text. */
const CONTROLS = /(?!\t)[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu

/** Replaces the characters that a terminal would act on with escapes, such as `\u001b`. One line of JSON keeps its value. */
export function escapeControls(text: string): string {
  return text.replaceAll(CONTROLS, (character) =>
    character === '\n' ? '\\n' : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** Like {@link escapeControls}, but keeps line breaks: for a stack trace, or an error that lists several problems. */
export function escapeLines(text: string): string {
  return text.split(/\r?\n/).map(escapeControls).join('\n')
}

/** Prints a warning on one line, so that quoted text cannot pass for another message. */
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
