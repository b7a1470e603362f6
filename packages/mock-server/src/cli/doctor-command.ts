import { FreshReadSession } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { systemClock } from '@freshread/core'
import { printOutput, printWarning } from '../lib/terminal.ts'
import { judge } from './doctor/judge.ts'
import { type Kubeconfig, loadKubeconfig } from './doctor/kubeconfig.ts'
import type { WithConnection } from './doctor/lag-probes.ts'
import { LIMIT_MS, measure } from './doctor/measure.ts'
import { describeError, reword } from './doctor/messages.ts'
import { formatJson, formatText } from './doctor/report.ts'
import { showElapsed } from './progress.ts'

const PROGRESS_LABEL = `Checking the cluster for up to ${LIMIT_MS / 1000} s`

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
  const kubeconfig = await loadKubeconfig(flags.kubeconfig, flags.context)
  let hideProgress: (() => void) | undefined
  const measurements = await measure({
    clock: systemClock,
    withConnection: connectionsFor(kubeconfig, flags),
    resources,
    startUpMs,
    // The progress line would erase the prompt of a credential plugin, so it starts after the login.
    onStart: () => (hideProgress = showElapsed(process.stderr, systemClock, PROGRESS_LABEL)),
  })
    .catch((cause: unknown) => {
      throw new Error(nameSource(describeError(cause), kubeconfig), { cause })
    })
    .finally(() => hideProgress?.())
  const diagnosis = judge(measurements, flags.as)
  printOutput((flags.json ? formatJson : formatText)(measurements, diagnosis))
  return diagnosis.exitCode
}

/** Replaces the client's name for a kubeconfig in memory. */
function nameSource(message: string, { name }: Kubeconfig): string {
  return message.replaceAll('the option "config"', () => name)
}

function connectionsFor(kubeconfig: Kubeconfig, { namespace, as: user, asGroup: groups }: DoctorFlags): WithConnection {
  // Each connection loads the kubeconfig again, and would repeat its warnings.
  const printed = new Set<string>()
  const warn = (message: string): void => {
    if (!printed.has(message)) printWarning(nameSource(reword(message), kubeconfig))
    printed.add(message)
  }
  return async (use) => {
    const session = new FreshReadSession({ warn })
    // Without a listener, the session would print the server's Warning headers, which may echo the credentials.
    session.on('warning', () => {})
    const kube = connect({ ...kubeconfig.options, ...(namespace && { namespace }), session })
    try {
      return await use(user === undefined ? kube : kube.with({ impersonate: { user, groups } }))
    } finally {
      await kube.close()
    }
  }
}
