import { onAbort } from '@freshread/core/apiserver'
import { Pipe } from '../runtime/pipe.ts'
import type { Process } from '../runtime/process.ts'
import { EXIT_KILLED, EXIT_TERMINATED, raceAbort } from '../runtime/signals.ts'
import { DISCARD, UnsupportedError, ignoreUnlessStrict } from './command.ts'
import { SIGKILL, SIGTERM, runSubshell, type Shell } from './shell-state.ts'

/**
 * Runs `body` in a background subshell, and sets `$!`. The job keeps running after its shell exits, and stops when the
 * container exits.
 */
export function startJob(shell: Shell, body: (child: Shell) => Promise<number>): number {
  if (shell.process.signal.aborted) return EXIT_TERMINATED
  const { processes } = shell
  const { hangups, containerExited } = shell.process
  const id = (shell.lastJob = ++processes.lastId)
  const controller = new AbortController()
  const { signal } = controller
  const stopped = new AbortController()
  const killed = stopped.signal
  const stop = (): void => {
    controller.abort()
    stopped.abort()
  }
  const subscriptions = hangups.map((hangup) => onAbort(hangup, stop))
  const ignoreHangup = (): void => subscriptions.forEach((remove) => remove())
  const unsubscribe = onAbort(containerExited, stop)
  // A command that is not simulated may return at once, although the real program might be a long-running server. A job
  // that ran such a command therefore counts as running until the script calls `wait`. This lets a liveness check with
  // `kill -0` succeed.
  let hasUnknownCommand = false
  const onUnknownCommand: Process['onUnknownCommand'] = (process, gap) => {
    hasUnknownCommand = true
    return shell.process.onUnknownCommand(process, gap)
  }
  const parent = {
    ...shell,
    sigterm: signal,
    process: { ...shell.process, signal, killed, ignoreHangup, onUnknownCommand },
  }
  processes.running.set(id, controller)
  const exitCode = runSubshell(parent, { stdin: Pipe.of() }, body)
    .catch((error: unknown) =>
      error instanceof UnsupportedError
        ? onUnknownCommand({ ...parent.process, stderr: DISCARD }, { unsupported: error.feature })
        : 2,
    )
    .then((code) => {
      if (!hasUnknownCommand) processes.running.delete(id)
      return signal.reason === SIGKILL ? EXIT_KILLED : code
    })
    .finally(() => {
      ignoreHangup()
      unsubscribe()
      // Close the ports of a job that the `kill` builtin has ended. The builtin only aborts the job, and its ports stay
      // open until `stop()` is called.
      if (signal.aborted) stop()
    })
  shell.jobs.set(id, exitCode)
  return 0
}

/** The `kill` builtin. Only background jobs have process IDs. Every signal except 0 and SIGKILL acts as SIGTERM. */
export function kill(shell: Shell, args: readonly string[]): number {
  const [first = '', second = ''] = args
  const count = first === '-s' || first === '-n' ? 2 : Number(first.startsWith('-') && first !== '--')
  const signal = ['TERM', first.slice(1), second][count]!
  const isKill = /^(?:9|(?:SIG)?KILL)$/i.test(signal)
  if (!isKill && !/^(?:0|15|(?:SIG)?TERM)$/i.test(signal)) ignoreUnlessStrict(shell.process, `kill -${signal}`)
  const ids = jobIds(shell, args.slice(args[count] === '--' ? count + 1 : count))
  const { running } = shell.processes
  if (signal !== '0') for (const id of ids) running.get(id)?.abort(isKill ? SIGKILL : SIGTERM)
  // Simulated commands finish instantly, so a script may kill a finished job that would still be running in a real
  // container. `kill` therefore succeeds for a finished job until `wait` removes that job. The exception is `kill -0`,
  // which fails for a finished job.
  if (ids.length > 0 && ids.every((id) => running.has(id) || (signal !== '0' && shell.jobs.has(id)))) return 0
  shell.stdio.stderr.write('sh: kill: No such process\n')
  return 1
}

/** The `wait` builtin. It waits for the given jobs, or for all jobs by default. With `-n`, it waits until one finishes. */
export async function wait(shell: Shell, args: readonly string[], options: string): Promise<number> {
  const { jobs, processes } = shell
  const ids = args.length > 0 ? jobIds(shell, args) : [...jobs.keys()]
  const endings = ids.map(async (id) => ({ id, exitCode: await (jobs.get(id) ?? 127) }))
  const isAny = options.includes('n')
  if (isAny && ids.length === 0) return 127
  const waiting = new Promise<Awaited<(typeof endings)[number]>[] | void>((resolve) => {
    shell.interruptWait = resolve
    void Promise.all(isAny ? [Promise.race(endings)] : endings).then(resolve)
  })
  const ended = await raceAbort(waiting, shell.process.signal, undefined)
  if (!ended) return EXIT_TERMINATED
  for (const { id } of ended) if (jobs.delete(id)) processes.running.delete(id)
  return isAny || args.length > 0 ? ended.at(-1)!.exitCode : 0
}

/**
 * Parses process IDs. Warns about the unsupported forms, which match no job: job specifications such as `%1`, process
 * groups and the shell's own ID.
 */
function jobIds({ process }: Shell, args: readonly string[]): number[] {
  for (const arg of args) if (arg !== '' && !(Number(arg) > 1)) ignoreUnlessStrict(process, `the process ID ${arg}`)
  return args.map(Number)
}
