import type { KubeClient } from '../api/kube-client.ts'
import type { Problem, SupervisedRun } from '../controller/supervision.ts'
import type { DeniedKeys } from './denied-keys.ts'
import { isRefusalOfOther } from './refusals.ts'

interface WatchedController {
  readonly name: string
  readonly run: SupervisedRun
  readonly deniedKeys: DeniedKeys | undefined
}

/** Returns a controller's problems for the probes. `kube` is the operator's own client. */
export function problemsOf({ name, run, deniedKeys }: WatchedController, kube: KubeClient): Problem[] {
  return [...run.problems(), ...(deniedKeys?.problems() ?? [])].map((problem) => ({
    ...problem,
    message: `controller ${name}: ${problem.message}`,
    // Stay ready after a 401 or 403 for another identity, such as a tenant's. Otherwise, one tenant could take the
    // operator out of service for all.
    fails: problem.fails.filter((probe) => probe !== 'readyz' || !isRefusalOfOther(problem.cause, kube)),
  }))
}
