import type { JSX } from 'preact'
import { usePage } from '../page.ts'
import { LagField } from './lag-field.tsx'

/** The controls that affect every cache. */
export function AllCaches(): JSX.Element {
  const page = usePage()
  const isFrozen = page.live.caches.value.some((cache) => cache.frozen)
  return (
    <div class="tools" role="group" aria-labelledby="all-caches">
      <b id="all-caches">All caches</b>
      <button
        type="button"
        title={isFrozen ? 'Deliver the held changes' : 'Hold back changes, so that reads from the caches become stale'}
        onClick={() => page.control(isFrozen ? 'thaw' : 'freeze')}
      >
        {isFrozen ? 'Thaw all' : 'Freeze all'}
      </button>
      <LagField label="Lag of all caches" ms={page.live.state.value?.lagMs ?? 0} />
      <button
        type="button"
        title="Discard old versions from storage: old continue tokens and exact lists return 410. Objects are kept"
        onClick={() => page.control('compact', { known: true })}
      >
        Compact history
      </button>
      <button
        type="button"
        title="Reload all caches, and close connections and watches. Objects are kept"
        onClick={() => page.control('restart')}
      >
        Restart caches
      </button>
    </div>
  )
}
