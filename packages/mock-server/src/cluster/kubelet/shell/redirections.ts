import type { HereDoc, Redirection } from 'unbash'
import { Pipe } from '../runtime/pipe.ts'
import type { Stdio } from '../runtime/process.ts'
import { SystemError } from '../runtime/system-error.ts'
import { DISCARD, UnsupportedError, openInput, openOutput } from './command.ts'
import { expandText } from './expansion.ts'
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

/** Changes the shell's stdio. Returns whether all files could be opened. */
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
  if (redirection.type === 'HereDoc') return { stdin: Pipe.of(await hereDocumentText(shell, redirection)) }
  const target = await expandText(shell, redirection.target!)
  const files = { ...shell.process, ...shell.stdio, fs: shell.fs }
  const stream = descriptor?.value === 2 ? 'stderr' : 'stdout'
  if (operator === '<<<') return { stdin: Pipe.of(`${target}\n`) }
  if (operator === '<') return { stdin: openInput(files, target) }
  if (operator === '>&' && (target === '1' || target === '2' || target === '-')) {
    return { [stream]: { 1: files.stdout, 2: files.stderr, '-': DISCARD }[target] }
  }
  if (['>&', '<&', '<>'].includes(operator)) throw new UnsupportedError(operator + target)
  const output = openOutput(files, target, operator.endsWith('>>'))
  return operator.startsWith('&') ? { stdout: output, stderr: output } : { [stream]: output }
}

async function hereDocumentText(shell: Shell, { body, delimiter, operator }: HereDoc): Promise<string> {
  const value = delimiter?.quoted ? body.text : body.text.replaceAll(/\\([$`\\])|\\\n/g, '$1')
  const text = await expandText(shell, { value, parts: body.parts })
  return operator === '<<-' ? text.replaceAll(/^\t+/gm, '') : text
}
