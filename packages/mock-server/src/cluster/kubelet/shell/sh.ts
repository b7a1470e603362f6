import { messageOf, onAbort } from '@freshread/core/apiserver'
import { forEachChild, parse, type SyntaxNode } from 'unbash'
import type { Process } from '../runtime/process.ts'
import { EXIT_TERMINATED, raceAbort } from '../runtime/signals.ts'
import { applyOptions, runFile } from './builtins.ts'
import { executeList } from './interpreter.ts'
import { Jump, SIGKILL, createShell, runSource, runUntilExit, type Shell } from './shell-state.ts'

/**
 * Runs `sh -c SCRIPT` or `sh FILE`. Without a script, the shell reads commands from stdin and runs each command as soon
 * as it is complete.
 */
export async function sh(process: Process, args: readonly string[]): Promise<number> {
  // Foreground children get a separate signal, which aborts when the shell exits. They must not stop on the shell's
  // SIGTERM, because a trap may keep the shell running.
  const children = new AbortController()
  const shell = createShell({ ...process, signal: children.signal }, process.signal, executeList)
  const ended = Promise.withResolvers<number>()
  const unsubscribe = onAbort(process.signal, () => void handleSigterm(shell).catch(ended.reject))
  try {
    const running = runUntilExit(shell, () => {
      runScript(shell, args).then(ended.resolve, ended.reject)
      return ended.promise
    })
    return await raceAbort(running, process.killed, EXIT_TERMINATED)
  } finally {
    unsubscribe()
    children.abort()
  }
}

/**
 * Handles SIGTERM by running the TERM trap immediately, concurrently with the current command. If there is no trap, the
 * returned promise rejects with a `Jump` that ends the shell.
 */
async function handleSigterm(shell: Shell): Promise<void> {
  if (shell.sigterm.reason === SIGKILL) shell.traps.clear()
  const trap = shell.traps.get('TERM')
  if (trap === undefined) throw new Jump('exit', EXIT_TERMINATED)
  const { stdin, stdout, stderr } = shell.process
  await runSource({ ...shell, stdio: { stdin, stdout, stderr } }, trap)
  if (trap !== '') shell.interruptWait?.()
}

async function runScript(shell: Shell, args: readonly string[]): Promise<number> {
  const [first, ...rest] = applyOptions(shell, args)
  if (shell.options.has('c')) {
    if (first === undefined) throw new Error('-c requires an argument')
    if (rest.length > 0) shell.args = rest
    return runSource(shell, first)
  }
  if (first === undefined) return runInteractive(shell)
  if (shell.options.has('s')) return runInteractive(Object.assign(shell, { args: [...shell.args, first, ...rest] }))
  shell.args = [first, ...rest]
  return runFile(shell, first)
}

async function runInteractive(shell: Shell): Promise<number> {
  const { stdin, stderr, tty } = shell.process
  for (let source = ''; ;) {
    if (tty) stderr.write(source ? '> ' : `${shell.fs.cwd} # `)
    const line = await stdin.readLine()
    if (line === undefined) return source ? runSource(shell, source) : shell.status
    source += `${line}\n`
    if (isIncomplete(source)) continue
    await runSource(shell, source).catch((error: unknown) => {
      if (!tty || error instanceof Jump) throw error
      stderr.write(`sh: ${messageOf(error)}\n`)
      shell.status = 2
    })
    source = ''
  }
}

function isIncomplete(source: string): boolean {
  const script = parse(source)
  if (script.errors?.length) return !script.errors.some(({ message }) => message.startsWith('unexpected token'))
  return source.endsWith('\\\n') || hasOpenHereDocument(script)
}

function hasOpenHereDocument(node: SyntaxNode): boolean {
  let isOpen = node.type === 'HereDoc' && !node.closing
  forEachChild(node, (child) => (isOpen ||= hasOpenHereDocument(child)))
  return isOpen
}
