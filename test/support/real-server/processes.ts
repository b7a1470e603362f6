import { execFileSync, spawn } from 'node:child_process'
import { existsSync, openSync, closeSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** A detached process, which outlives its parent. Its PID file and log file are in `folder`. */
export interface Started {
  readonly folder: string
  /** The base name of the `.pid` and `.log` files. */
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

/** Stops a process, and waits until it has exited. The process need not be running. */
export async function stop(started: Started, signal?: NodeJS.Signals): Promise<void> {
  const pid = runningPid(started)
  if (pid !== undefined) {
    process.kill(pid, signal)
    while (exists(pid)) await sleep(20)
  }
  rmSync(pidFile(started), { force: true })
}

/** Returns the last lines of a process's log. */
export function lastOutput({ folder, name }: Started): string {
  return readFileSync(join(folder, `${name}.log`), 'utf8')
    .split('\n')
    .slice(-6)
    .join('\n')
}

function pidFile({ folder, name }: Started): string {
  return join(folder, `${name}.pid`)
}

/** Returns the PID of a started process, or `undefined` if it is not running. */
export function runningPid(started: Started): number | undefined {
  if (!existsSync(pidFile(started))) return undefined
  const [pid, program] = readFileSync(pidFile(started), 'utf8').split(' ')
  // Check the command line, because the PID may have been reused by another program.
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
