import { FreshReadSession } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { systemClock } from '@freshread/core'
import { printOutput, printWarning } from '../lib/terminal.ts'
import { judge } from './doctor/judge.ts'
import type { WithConnection } from './doctor/lag-probes.ts'
import { measure } from './doctor/measure.ts'
import { formatJson, formatText } from './doctor/report.ts'
import { showElapsed } from './progress.ts'

/** The command ends within 20 s, including its start-up and its exit. */
const DEADLINE_MS = 18_500

export interface DoctorFlags {
  readonly kubeconfig?: string
  readonly context?: string
  readonly namespace?: string
  readonly as?: string
  readonly asGroup?: readonly string[]
  readonly json?: boolean
}

/** Checks the cluster, prints the report, and returns the exit code. `startUpMs` counts towards its time. */
export async function doctorCommand(resources: readonly string[], flags: DoctorFlags, startUpMs = 0): Promise<number> {
  if (flags.asGroup && !flags.as) throw new Error('--as-group needs a user; also pass --as')
  const hideProgress = showElapsed(process.stderr, systemClock, 'Checking the cluster for up to 20 s')
  const options = {
    clock: systemClock,
    withConnection: connectionsFor(flags),
    resources,
    timeoutMs: DEADLINE_MS - startUpMs,
  }
  const measurements = await measure(options).finally(hideProgress)
  const diagnosis = judge(measurements, flags.as)
  printOutput((flags.json ? formatJson : formatText)(measurements, diagnosis))
  return diagnosis.exitCode
}

function connectionsFor({ kubeconfig, context, namespace, as: user, asGroup: groups }: DoctorFlags): WithConnection {
  // Each connection loads the kubeconfig again, and would repeat its warnings.
  const printed = new Set<string>()
  const warn = (message: string): void => {
    if (!printed.has(message)) printWarning(message)
    printed.add(message)
  }
  return async (use) => {
    const kube = connect({
      kubeconfig,
      context,
      ...(namespace && { namespace }),
      session: new FreshReadSession({ warn }),
    })
    try {
      return await use(user === undefined ? kube : kube.with({ impersonate: { user, groups } }))
    } finally {
      await kube.close()
    }
  }
}
