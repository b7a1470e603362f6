import type { JSX } from 'preact'
import { SERVED, type Served } from '../served.ts'

/** Shows how a read was served, with the timeline's mark and a label. */
export function ServedMark({ served }: { readonly served: Served }): JSX.Element {
  return (
    <span class="served" title={served === 'pending' ? undefined : SERVED[served][1]}>
      <i class={`mark ${served}`} aria-hidden="true" />
      {served === 'pending' ? 'waits' : SERVED[served][0]}
    </span>
  )
}
