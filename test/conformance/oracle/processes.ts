import { execFileSync, spawn } from 'node:child_process'
import { existsSync, openSync, closeSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** A program that goes on after the one that started it: its id and its output are files in a folder. */
export interface Started {
  readonly folder: string
  /** What the files are called. */
  readonly name: string
}

export function start({ folder, name }: Started, program: string, args: readonly string[]): void {
  const log = openSync(join(folder, `${name}.log`), 'w')
  const child = spawn(program, args, { cwd: folder, detached: true, stdio: ['ignore', log, log] })
  closeSync(log)
  child.unref()
  if (child.pid === undefined) throw new Error(`cannot start ${program}`)
  writeFileSync(join(folder, `${name}.pid`), `${child.pid} ${basename(program)}`)
}

/** Whether a program that was started still runs. */
export function isRunning(started: Started): boolean {
  return runningPid(started) !== undefined
}

/** Ends a program and waits until it has; does nothing where none runs. */
export async function stop(started: Started, signal?: NodeJS.Signals): Promise<void> {
  const pid = runningPid(started)
  if (pid !== undefined) {
    process.kill(pid, signal)
    while (exists(pid)) await sleep(20)
  }
  rmSync(pidFile(started), { force: true })
}

/** The last lines of what a program wrote. */
export function lastOutput({ folder, name }: Started): string {
  return readFileSync(join(folder, `${name}.log`), 'utf8')
    .split('\n')
    .slice(-6)
    .join('\n')
}

function pidFile({ folder, name }: Started): string {
  return join(folder, `${name}.pid`)
}

/** The id of a program that was started, while it runs. */
export function runningPid(started: Started): number | undefined {
  if (!existsSync(pidFile(started))) return undefined
  const [pid, program] = readFileSync(pidFile(started), 'utf8').split(' ')
  // The id may have become another program's.
  return commandOf(pid!)?.includes(program!) ? Number(pid) : undefined
}

function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

function commandOf(pid: string): string | undefined {
  try {
    return execFileSync('ps', ['-o', 'args=', '-p', pid], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })
  } catch {
    return undefined
  }
}
