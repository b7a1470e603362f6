import type { SpawnSyncOptions } from 'node:child_process'
import { spawnSync } from 'cross-spawn'

/**
 * Runs a command, and throws with its output if it fails. Unlike `execFileSync`, this can start the .cmd shims that npm
 * and pnpm install on Windows.
 */
export function runCommand(command: string, args: readonly string[], options: SpawnSyncOptions = {}): void {
  const { status, signal, error, stdout, stderr } = spawnSync(command, args, { ...options, encoding: 'utf8' })
  if (status === 0) return
  const reason = error?.message ?? signal ?? `exit code ${status}`
  throw new Error([`${[command, ...args].join(' ')} failed (${reason})`, stdout, stderr].filter(Boolean).join('\n'))
}
