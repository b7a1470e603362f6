import type { Problem } from './reader.ts'

export const QUEUEING = "If this user's priority level is full, requests wait in its queue, and get no 429."

export interface Verdict {
  readonly status: 'ok' | 'warn' | 'fail' | 'unknown' | 'info'
  readonly message: string
  /** The cause, the effect and the remedy of a problem, one per line. */
  readonly advice: readonly string[]
  /** The least lag that the probes have proved. */
  readonly lagMs?: number
}

export interface Check extends Verdict {
  readonly name: string
}

export function verdict(status: Verdict['status'], message: string, ...advice: string[]): Verdict {
  return { status, message, advice }
}

export function seconds(ms: number): string {
  return `${Math.floor(ms / 100) / 10} s`
}

/** Explains why a check has no result. */
export function verdictOfProblem({ kind, message }: Problem, verb: 'list' | 'watch'): Verdict {
  switch (kind) {
    case 'forbidden':
      return verdict('unknown', message, `Ask for a Role with the verb "${verb}", or choose another namespace with -n.`)
    case 'throttled':
      return verdict(
        'unknown',
        'the server throttled the requests',
        'Try again with fewer resources, later, or as another user.',
      )
    case 'starting':
      return verdict('unknown', `the cache is not ready: ${message}`, "If this lasts, check the API server's log.")
    case 'opaque':
      return verdict('unknown', message, 'Reads of this resource cannot be pinned. Avoid resourceVersion=0.')
    case 'unversioned':
      return verdict('unknown', message, 'Choose another resource.')
    case 'timeout':
      return verdict('unknown', message, QUEUEING, 'Otherwise check the API server and etcd.')
    default:
      return verdict('unknown', message, 'Check the API server, etcd and any gateway, and try again.')
  }
}
