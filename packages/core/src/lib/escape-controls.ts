/** C0 and C1 controls (except tab), lone surrogates, line and paragraph separators, and bidirectional controls. */
const CONTROL = /(?!\t)[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/u

/** The first character of a command to a CI runner: `##[` or `##vso[` anywhere, or `::name::` at the start of a line. */
const RUNNER_COMMAND = /#(?=#(?:vso)?\[)|:(?<=^\s*:)(?=:.*::)/su

const UNSAFE = /* @__PURE__ */ (() => new RegExp(`${CONTROL.source}|${RUNNER_COMMAND.source}`, 'gsu'))()

/**
 * Makes untrusted text safe to print on one line, so that it can command neither a terminal nor a CI runner. The escapes,
 * such as `\u001b`, are also valid in JSON. If `text` is one line of JSON, the result still parses to the same value.
 */
export function escapeControls(text: string): string {
  return text.replaceAll(UNSAFE, (character) =>
    character === '\n' ? '\\n' : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}
