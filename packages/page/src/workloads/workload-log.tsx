import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { PodLog } from '../objects/pod-log.tsx'
import type { Member } from './ownership.ts'

interface WorkloadLogProps {
  readonly pods: readonly Member[]
  /** The pod to show, unless the user selects another. */
  readonly suspect: Member | undefined
}

/** The log of one of a workload's pods. */
export function WorkloadLog({ pods, suspect }: WorkloadLogProps): JSX.Element {
  const nameOf = ({ object }: Member): string => object.metadata.name
  const named = (name: string | undefined): Member | undefined => pods.find((each) => nameOf(each) === name)
  const selected = useSignal<string | undefined>(undefined)
  // Without a suspect, stay with the pod that is shown.
  const shown = useRef<string>(undefined)
  const pod = named(selected.value) ?? suspect ?? named(shown.current) ?? pods[0]
  if (pod === undefined) return <p class="weak">This workload has no pods, so it has no logs.</p>
  shown.current = nameOf(pod)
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
