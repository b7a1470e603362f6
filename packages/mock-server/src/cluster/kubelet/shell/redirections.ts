import type { HereDoc, Redirection, Word } from 'unbash'
import { Pipe } from '../runtime/pipe.ts'
import type { Stdio } from '../runtime/process.ts'
import { SystemError } from '../runtime/system-error.ts'
import { DISCARD, UnsupportedError, openInput, openOutput, ignoreUnlessStrict } from './command.ts'
import { expandFields, expandQuoted, expandText } from './expansion.ts'
import type { Shell } from './shell-state.ts'

/** Runs `body` with redirected stdio. If a file cannot be opened, the exit code is 1. */
export async function withRedirections(
  shell: Shell,
  redirections: readonly Redirection[],
  body: () => Promise<number>,
): Promise<number> {
  if (redirections.length === 0) return body()
  const { stdio } = shell
  try {
    return (await applyRedirections(shell, redirections)) ? await body() : 1
  } finally {
    shell.stdio = stdio
  }
}

/** Applies the redirections to the shell's stdio. Prints an error and returns false if a file cannot be opened. */
export async function applyRedirections(shell: Shell, redirections: readonly Redirection[]): Promise<boolean> {
  try {
    for (const redirection of redirections) shell.stdio = { ...shell.stdio, ...(await open(shell, redirection)) }
    return true
  } catch (error) {
    if (!(error instanceof SystemError)) throw error
    shell.stdio.stderr.write(`sh: ${error.message}\n`)
    return false
  }
}

async function open(shell: Shell, redirection: Redirection): Promise<Partial<Stdio>> {
  const { descriptor, operator } = redirection
  if (descriptor && (descriptor.type !== 'FileDescriptor' || descriptor.value > 2))
    throw new UnsupportedError('a file descriptor above 2')
  if (descriptor && operator.startsWith('<') !== (descriptor.value === 0)) {
    ignoreUnlessStrict(shell.process, `${descriptor.value}${operator}`)
    return {}
  }
  if (redirection.type === 'HereDoc') return { stdin: Pipe.of(await hereDocumentText(shell, redirection)) }
  if (operator === '<<<') return { stdin: Pipe.of(`${await expandText(shell, redirection.target!)}\n`) }
  const target = await expandTarget(shell, redirection.target!)
  const files = { ...shell.process, ...shell.stdio, fs: shell.fs }
  const stream = descriptor?.value === 2 ? 'stderr' : 'stdout'
  if (operator === '<') return { stdin: openInput(files, target === '-' ? './-' : target) }
  if (operator === '>&' && target === '-' && stream === 'stdout') ignoreUnlessStrict(files, 'closing stdout')
  if (operator === '>&' && (target === '1' || target === '2' || target === '-')) {
    return { [stream]: { 1: files.stdout, 2: files.stderr, '-': DISCARD }[target] }
  }
  if (['>&', '<&', '<>'].includes(operator)) throw new UnsupportedError(operator + target)
  const output = openOutput(files, target, operator.endsWith('>>'))
  return operator.startsWith('&') ? { stdout: output, stderr: output } : { [stream]: output }
}

/**
 * Expands the target of a redirection. It warns if the target expands to several words, because real shells differ:
 * bash fails, and other shells do not split the target.
 */
async function expandTarget(shell: Shell, word: Word): Promise<string> {
  const fields = await expandFields(shell, word)
  if (fields.length > 1) ignoreUnlessStrict(shell.process, `the ambiguous redirection to ${word.text}`)
  return fields.join(' ')
}

async function hereDocumentText(shell: Shell, { body, delimiter, operator, closing }: HereDoc): Promise<string> {
  if (!closing) ignoreUnlessStrict(shell.process, 'a here-document without its closing delimiter')
  // Warn about quotes or backslashes in `${a:-default}`. The parser applies the normal quoting rules to the default
  // value, but a here-document has different rules.
  if (
    body.parts?.some(
      (part) => part.type === 'ParameterExpansion' && part.operation?.type === 'Default' && /['\\]/.test(part.text),
    )
  )
    ignoreUnlessStrict(shell.process, 'quoting in a default value in a here-document')
  // `<<-` removes tabs from the script's lines, but not from expanded values.
  const unindent = (text: string, isFirst: boolean): string =>
    operator === '<<-' ? text.replaceAll(isFirst ? /(^|\n)\t+/g : /(\n)\t+/g, '$1') : text
  const value = delimiter?.quoted ? body.text : body.text.replaceAll(/\\([$`\\])|\\\n/g, '$1')
  const parts = body.parts?.map((part, index) =>
    part.type === 'Literal' ? { ...part, value: unindent(part.value, index === 0) } : part,
  )
  return expandQuoted(shell, { value: unindent(value, true), parts })
}
