import type { JSX } from 'preact'
import { labelOf, SERVED, type Served } from '../served.ts'

/** Shows how a read was served, with the timeline's mark and a label. */
export function ServedMark({
  served,
  title,
}: {
  readonly served: Served
  readonly title?: string | undefined
}): JSX.Element {
  return (
    <span class="served" title={title ?? (served === 'pending' ? undefined : SERVED[served][1])}>
      <i class={`mark ${served}`} aria-hidden="true" />
      {labelOf(served)}
    </span>
  )
}
