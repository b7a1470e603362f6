import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { PodLog } from '../objects/pod-log.tsx'
import type { Member } from './ownership.ts'

interface WorkloadLogProps {
  readonly pods: readonly Member[]
  /** The pod to show first. */
  readonly suspect: Member | undefined
}

/** The log of one of a workload's pods. */
export function WorkloadLog({ pods, suspect }: WorkloadLogProps): JSX.Element {
  const nameOf = ({ object }: Member): string => object.metadata.name
  const fallback = suspect ?? pods[0]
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
