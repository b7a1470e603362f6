import { useLiveList, usePodLogs } from '@freshread/client/react'
import type { Pod } from '@freshread/client/types'
import { memo } from 'react'
import { cache, pods } from './kube.ts'

export function Pods() {
  const { items, error } = useLiveList(cache.of(pods))
  const alert = error instanceof Error && <p role="alert">{error.message}</p>
  if (!items) return alert || <p>Loading pods…</p>
  return (
    <section>
      <h2>Pods ({items.length})</h2>
      {/* The pods stay after an error, although they may be out of date. */}
      {alert}
      {items.map((pod) => (
        <PodLog key={pod.metadata?.uid} pod={pod} />
      ))}
    </section>
  )
}

// An unchanged pod keeps its identity, so memo() skips it.
const PodLog = memo(function PodLog({ pod }: { pod: Pod }) {
  const name = pod.metadata?.name ?? ''
  const { lines, state } = usePodLogs(cache.of(pods), name, { maxLines: 100 })
  return (
    <article>
      <b>{name}</b>
      <div>
        {pod.status?.phase}, log {state}
      </div>
      <pre role="log">{lines.join('\n')}</pre>
    </article>
  )
})
