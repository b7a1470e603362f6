import { type CallLimits, withDeadline } from '../../lib/deadline.ts'
import type { Condition, KubeObject } from '../../protocol/kube-types.ts'
import { retryAfterOf } from '../../failures/classify.ts'
import { SINGLE_ATTEMPT } from '../../session/internal.ts'
import type { ResourceClient } from '../resource/resource-client.ts'
import { matchFields } from '../resource/selectors.ts'
import { clientDelay, retryOperation } from '../transport/retry/retry-operation.ts'
import { objectPath } from '../transport/request/paths.ts'

export interface CustomResourceDefinition extends KubeObject {
  spec: {
    group: string
    scope?: string
    names: { kind: string; plural: string }
    versions?: { name: string; served: boolean; storage?: boolean }[]
  }
  status?: { conditions?: Condition[] | null }
}

const WATCH_SECONDS = 3
const RETRY_MS = 200

/** Waits until a CRD that was just written is established. */
export function waitUntilEstablished(
  crds: ResourceClient<CustomResourceDefinition>,
  written: CustomResourceDefinition,
  limits: CallLimits,
): Promise<void> {
  const { clock } = crds.client.session.options
  const name = written.metadata!.name!
  let crd = written
  const condition = (wanted: string): Condition | undefined =>
    crd.status?.conditions?.find(({ type }) => type === wanted)
  const isEstablished = (): boolean => condition('Established')?.status === 'True'

  const watch = async (signal: AbortSignal | undefined): Promise<void> => {
    const fieldSelector = matchFields({ 'metadata.name': name })
    const { resourceVersion = '' } = crd.metadata!
    const options = { ...SINGLE_ATTEMPT, fieldSelector, resourceVersion, timeoutSeconds: WATCH_SECONDS, signal }
    for await (const event of crds.watch(options)) {
      if (event.type === 'MODIFIED') crd = event.object
      if (isEstablished()) return
    }
  }
  const wait = async (signal: AbortSignal | undefined): Promise<void> => {
    while (!isEstablished()) {
      // The watch is only an optimization. If it fails or lags, the consistent GET below still finds the CRD's state.
      const failure = await watch(signal).catch((error: unknown) => error)
      if (isEstablished()) return
      await clientDelay(crds.client, Math.max(RETRY_MS, retryAfterOf(failure, clock.now())), signal)
      const operation = { path: objectPath(crds, '', name), signal, forMs: Infinity }
      crd = await retryOperation(crds.client, operation, (call) => crds.get(name, { ...call, consistent: true }))
    }
  }
  const describe = (): string => `CRD ${name} to be established (${condition('NamesAccepted')?.message ?? 'no status'})`
  return withDeadline(clock, limits, wait, describe)
}
