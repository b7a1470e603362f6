// Records console.warn, console.error and Node's process warnings. Controllers log their errors through these.
import { format } from 'node:util'

/** A substring or a regular expression. */
type Pattern = string | RegExp

const logged: string[] = []
const declared: { readonly pattern: Pattern; readonly isRequired: boolean }[] = []

/** Declares that the current test logs a matching warning or error at least once. */
export function expectWarning(pattern: Pattern): void {
  declared.push({ pattern, isRequired: true })
}

/** Lets the current test log matching warnings or errors, such as those that random faults may cause. */
export function allowWarning(pattern: Pattern): void {
  declared.push({ pattern, isRequired: false })
}

/** Starts recording, and returns a function that stops it. */
export function recordWarnings(): () => void {
  const { warn, error } = console
  console.warn = console.error = (...args: unknown[]) => {
    const message = format(...args)
    // Node prints process warnings through console.error, with this prefix.
    if (!message.startsWith(`(node:${process.pid})`)) logged.push(message)
    if (!isDeclared(message)) error(message)
  }
  process.on('warning', recordProcessWarning)
  return () => {
    Object.assign(console, { warn, error })
    process.off('warning', recordProcessWarning)
  }
}

/** Throws unless the warnings since the last check are the declared ones. */
export function checkWarnings(): void {
  const unexpected = [...new Set(logged)].filter((message) => !isDeclared(message))
  const missing = declared.filter(
    ({ pattern, isRequired }) => isRequired && !logged.some((one) => matches(one, pattern)),
  )
  const problems = [
    ...unexpected.map((message) => `Unexpected warning: ${message}`),
    ...missing.map(({ pattern }) => `Missing warning: ${pattern}`),
  ]
  clearWarnings()
  if (problems.length === 0) return
  throw new Error(`${problems.join('\n')}\nDeclare intended warnings with expectWarning() from test/setup/warnings.ts.`)
}

/** Discards the recorded warnings and the declarations. */
export function clearWarnings(): void {
  logged.length = 0
  declared.length = 0
}

function isDeclared(message: string): boolean {
  return declared.some(({ pattern }) => matches(message, pattern))
}

function recordProcessWarning(warning: Error): void {
  // Ignore ExperimentalWarnings. They depend on the Node version, and each appears only once per process.
  if (warning.name !== 'ExperimentalWarning') logged.push(String(warning))
}

function matches(message: string, pattern: Pattern): boolean {
  return typeof pattern === 'string' ? message.includes(pattern) : message.search(pattern) !== -1
}
