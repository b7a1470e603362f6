import { delay } from '../../lib/clock.ts'
import { type CallLimits, withDeadline } from '../../lib/deadline.ts'
import type { Condition, KubeObject } from '../../protocol/kube-types.ts'
import type { ResourceClient } from '../resource/resource-client.ts'
import { matchFields } from '../resource/selectors.ts'
import { outlastTransientErrors } from '../transport/transient-errors.ts'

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
    for await (const event of crds.watch({ fieldSelector, resourceVersion, timeoutSeconds: WATCH_SECONDS, signal })) {
      if (event.type === 'MODIFIED') crd = event.object
      if (isEstablished()) return
    }
  }
  const wait = async (signal: AbortSignal | undefined): Promise<void> => {
    while (!isEstablished()) {
      // The watch only saves time. If it fails or its cache lags, the read below decides.
      await watch(signal).catch(() => {})
      if (isEstablished()) return
      await delay(clock, RETRY_MS, signal)
      crd = await outlastTransientErrors(clock, { signal, maxWaitMs: Infinity }, () =>
        crds.get(name, { signal, consistent: true }),
      )
    }
  }
  const describe = (): string => `CRD ${name} to be established (${condition('NamesAccepted')?.message ?? 'no status'})`
  return withDeadline(clock, limits, wait, describe)
}
