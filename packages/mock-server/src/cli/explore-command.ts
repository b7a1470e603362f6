import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import { messageOf } from '@freshread/core/apiserver'
import { withFormatVersion } from '../control/faults/schedule.ts'
import { explore, type Fault, type RunContext } from '../explore/explore.ts'
import { describeFailure } from '../explore/report/failure.ts'
import { serve, type ServedKubeServer } from '../hosts/http.ts'
import { printError, printOutput } from '../lib/terminal.ts'
import type { KubeServer } from '../server/kube-server.ts'
import { execute, KILLED, type Execution } from './execute.ts'
import { OUT_OF_CLUSTER } from './in-cluster.ts'
import { loadFromFlags, type LoadFlags } from './load-flags.ts'
import { quoteArgument } from './quote-argument.ts'

/** The flags of `freshread explore`. */
export interface ExploreFlags extends LoadFlags {
  readonly always?: string
  readonly eventually?: string
  readonly upTo?: number
  readonly faults?: readonly Fault[]
  readonly limit: number
  readonly seed: number
  readonly only?: string
  readonly timeout: number
  /** The file to write a failure's SVG trace to. */
  readonly drawing?: string
}

/**
 * If the program sends no request for this many real milliseconds, it is assumed to be waiting for the cluster, and
 * virtual time may advance.
 */
const outsideMs = 200

/**
 * The signals that stop the search and kill the command under test. Without a handler, only this process would exit,
 * and a long-running command such as an operator would keep running forever.
 */
const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * Runs a command under each fault schedule.
 *
 * @returns 0 if all checks passed, 1 if one failed, and 128 plus the number of a signal that stopped the search
 */
export async function exploreCommand([program, ...args]: readonly string[], flags: ExploreFlags): Promise<number> {
  const { always, eventually, timeout, only, upTo, faults, limit, seed, drawing: file } = flags
  if (always === undefined && eventually === undefined) {
    throw new TypeError('explore: nothing to check; pass --always or --eventually')
  }
  const folder = await mkdtemp(join(tmpdir(), 'freshread-'))
  const kubeconfig = join(folder, 'kubeconfig')
  const ports: ServedKubeServer[] = []
  /** The server of the current run. It injects the faults of that run's schedule. */
  let current: KubeServer | undefined
  let failureReport: string | undefined
  const stopped = new AbortController()
  let stoppedBy: NodeJS.Signals | undefined
  const stop = (name: NodeJS.Signals): void => {
    stoppedBy = name
    stopped.abort()
  }
  for (const name of STOP_SIGNALS) process.once(name, stop)

  const check = (command: string) => (): Promise<void> => {
    const env = { ...process.env, KUBECONFIG: `${kubeconfig}-checks`, FRESHREAD_URL: ports[1]!.url }
    return runOrThrow(command, [], { env, shell: true, killOn: { timeoutMs: timeout * 1000, signal: stopped.signal } })
  }
  try {
    const explored = await explore({
      server: { customKinds: flags.customKind ?? [] },
      setup: async (kube) => {
        await loadFromFlags(kube, flags)
        const seen: KubeServer = { ...kube, handle: (request) => (current ?? kube).handle(request) }
        for (const server of [seen, kube]) ports.push(await serve({ server, control: 'off' }))
        await writeFile(kubeconfig, ports[0]!.kubeconfig)
        await writeFile(`${kubeconfig}-checks`, ports[1]!.kubeconfig)
      },
      run: ({ server, schedule, signal }: RunContext) => {
        current = server
        const env = {
          ...process.env,
          KUBECONFIG: kubeconfig,
          FRESHREAD_URL: ports[0]!.url,
          FRESHREAD_SCHEDULE: schedule,
        }
        // Hide the command's output, because hundreds of runs would flood the terminal. Show it only when --only
        // replays a single schedule.
        const stdio = only === undefined ? 'ignore' : 'inherit'
        return runOrThrow(program!, args, { env, stdio, killOn: { timeoutMs: timeout * 1000, signal } })
      },
      ...(always !== undefined && { always: check(always) }),
      ...(eventually !== undefined && { eventually: check(eventually) }),
      patience: Infinity,
      outsideMs,
      signal: stopped.signal,
      onFailure: async ({ check, schedule, trace, drawing, error }) => {
        const again = `To replay it and see its output: --only ${quoteArgument(withFormatVersion(schedule))} --seed ${seed}`
        failureReport = `${messageOf(error)}\n\n${describeFailure(check, schedule, error)}:\n\n${trace}\n\n${again}`
        if (file !== undefined) await writeFile(file, drawing)
      },
      schedules: {
        limit,
        seed,
        ...(upTo !== undefined && { upTo }),
        ...(faults && { faults }),
        ...(only !== undefined && { only }),
      },
    })
    const { schedules, equivalent, complete, unexplored, unmet } = explored
    printOutput(
      `${schedules} schedules passed and ${equivalent} were equivalent; the search is ${complete ? 'complete' : 'incomplete'}`,
    )
    if (unexplored.length > 0) printOutput(`Not explored (raise or omit --up-to): ${unexplored.join(', ')}`)
    if (unmet.length > 0) printOutput(`Faults never injected: ${unmet.join(', ')}`)
    return 0
  } catch (error) {
    if (stoppedBy) return 128 + constants.signals[stoppedBy]
    printError(`freshread: ${failureReport ?? messageOf(error)}`)
    return 1
  } finally {
    for (const name of STOP_SIGNALS) process.off(name, stop)
    await Promise.all(ports.map((port) => port.close()))
    await rm(folder, { recursive: true, force: true })
  }
}

/** Rejects unless the program exits with code 0. */
async function runOrThrow(program: string, args: readonly string[], execution: Execution): Promise<void> {
  const code = await execute(program, args, { ...execution, env: { ...execution.env, ...OUT_OF_CLUSTER } })
  if (code === 0) return
  const limit = code === KILLED ? ` (killed; --timeout is ${execution.killOn!.timeoutMs / 1000} s)` : ''
  throw new Error(`'${program}' exited with code ${code}${limit}`)
}
