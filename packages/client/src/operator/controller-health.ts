import type { KubeClient } from '../api/kube-client.ts'
import type { Problem, SupervisedRun } from '../controller/supervision.ts'
import type { DeniedKeys } from './denied-keys.ts'
import { isRefusalOfOther } from './refusals.ts'

interface WatchedController {
  readonly name: string
  readonly run: SupervisedRun
  readonly deniedKeys: DeniedKeys | undefined
}

/** A controller's problems, as they count for the operator whose client is `kube`. */
export function problemsOf({ name, run, deniedKeys }: WatchedController, kube: KubeClient): Problem[] {
  return [...run.problems(), ...(deniedKeys?.problems() ?? [])].map((problem) => ({
    ...problem,
    message: `controller ${name}: ${problem.message}`,
    // One tenant's credentials must not take the operator out of service for the others.
    fails: problem.fails.filter((probe) => probe !== 'readyz' || !isRefusalOfOther(problem.cause, kube)),
  }))
}
