import type { Pod } from '@freshread/client/types'
import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { crashedContainer } from '../objects/crashed-container.ts'
import { PodLog } from '../objects/pod-log.tsx'
import type { Member } from './ownership.ts'

/** Finds a pod with a crashed container. Pods that are still not ready take precedence. */
export function crashedPod(pods: readonly Member[]): Member | undefined {
  const crashed = pods.filter(({ object }) => crashedContainer(object as Pod) !== undefined)
  const isReady = ({ object }: Member): boolean | undefined =>
    (object as Pod).status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
  return crashed.find((pod) => !isReady(pod)) ?? crashed[0]
}

/** The log of one of a workload's pods, starting with one that crashed. */
export function WorkloadLog({ pods }: { readonly pods: readonly Member[] }): JSX.Element {
  const nameOf = ({ object }: Member): string => object.metadata.name
  const fallback = crashedPod(pods) ?? pods[0]
  // Fix the selection on mount, so that the view does not switch logs when another pod crashes.
  const selected = useSignal(fallback && nameOf(fallback))
  const pod = pods.find((each) => nameOf(each) === selected.value) ?? fallback
  if (pod === undefined) return <p class="weak">This workload has no pods, so it has no logs.</p>
  return (
    <>
      <select aria-label="Pod" value={nameOf(pod)} onChange={(event) => (selected.value = event.currentTarget.value)}>
        {pods.map(nameOf).map((name) => (
          <option key={name} value={name}>
            Pod {name}
          </option>
        ))}
      </select>
      <PodLog key={nameOf(pod)} pod={pod.object.metadata} />
    </>
  )
}
