import type { ControlState } from '@freshread/mock-server'
import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { memo } from 'preact/compat'
import { useState } from 'preact/hooks'
import { usePage } from '../page.ts'
import { isSystemResource } from '../system-resources.ts'
import { SearchField } from '../ui/search-field.tsx'
import { search } from '../ui/search.ts'
import { AllCaches } from './all-caches.tsx'
import type { CacheRow } from './cache-rows.ts'
import { conditionOf } from './condition.ts'
import { LagField } from './lag-field.tsx'

const SYSTEM_RANK = 4
const ABSENCES = {
  'not started': 'The first request starts this cache.',
  'no cache': 'Reads use storage. A freeze or lag delays only watches.',
}

// Outside the component, so that they outlive a change of tab.
const text = signal('')
const isAll = signal(false)

/** The state and the controls of each watch cache. */
export function Caches(): JSX.Element {
  const { live } = usePage()
  const state = live.state.value
  // A row must not move or vanish under the pointer, so it keeps its first place until the tab is opened again.
  const [ranks] = useState(() => new Map<string, number>())
  const [used] = useState(() => new Set<string>())
  for (const cache of live.caches.value) {
    if (!ranks.has(cache.resource)) ranks.set(cache.resource, rankOf(cache))
    if (isUsed(cache, state)) used.add(cache.resource)
  }
  const rank = ({ resource }: CacheRow): number => ranks.get(resource)!
  const found = search(live.caches.value, text.value, ({ resource }) => resource)
    .filter(({ resource }) => isAll.value || text.value !== '' || used.has(resource))
    .sort((a, b) => rank(a) - rank(b) || Number(isSystemResource(a.resource)) - Number(isSystemResource(b.resource)))
  const firstSystem = found.find((cache) => rank(cache) === SYSTEM_RANK)
  return (
    <div class="panel">
      <div class="filter">
        <SearchField label="Filter caches" text={text} />
        <label>
          <input
            type="checkbox"
            checked={isAll.value}
            onChange={(event) => (isAll.value = event.currentTarget.checked)}
          />
          show empty
        </label>
        <span class="count">
          {found.length} of {live.caches.value.length} caches
        </span>
        <AllCaches />
      </div>
      {/* The key makes each filter start at its first match. */}
      <div key={text.value} class="scroll" tabIndex={0} role="region" aria-label="Caches">
        <table class="caches">
          <thead>
            <tr>
              <th scope="col">Cache</th>
              <th scope="col">State</th>
              <th scope="col">
                <span class="unseen">Actions</span>
              </th>
              <th scope="col" class="number">
                Version
              </th>
              <th scope="col" class="number" title="Changes in storage that the cache has not received">
                Held back
              </th>
              <th scope="col" class="number">
                Waiting reads
              </th>
              <th scope="col" class="number" title="Watches of clients and of the simulated cluster">
                Watches
              </th>
              <th scope="col" class="number">
                Objects
              </th>
              <th scope="col" title="Events kept for resuming watches, out of the capacity">
                History
              </th>
            </tr>
          </thead>
          <tbody>
            {found.flatMap((cache) => [
              ...(cache === firstSystem ? [<SystemHeading key="system heading" />] : []),
              <Row key={cache.resource} cache={cache} />,
            ])}
          </tbody>
        </table>
      </div>
    </div>
  )
}

function SystemHeading(): JSX.Element {
  return (
    <tr class="heading">
      <th colSpan={9}>System resources</th>
    </tr>
  )
}

/** Caches that lag come first, and system resources last. */
function rankOf({ resource, frozen, pending, lagMs }: CacheRow): number {
  if (frozen) return pending > 0 ? 0 : 1
  if (lagMs > 0) return 2
  return isSystemResource(resource) ? SYSTEM_RANK : 3
}

/** Whether a cache has or may have objects or activity, or its freeze or lag differs from the server-wide setting. */
function isUsed(cache: CacheRow, state: ControlState | undefined): boolean {
  const { objects, watchers, waiting, pending, history } = cache
  return (
    cache.absence !== undefined ||
    objects + watchers + waiting + pending + history.length > 0 ||
    cache.frozen !== state?.frozen ||
    cache.lagMs !== state.lagMs
  )
}

const Row = memo(
  function Row({ cache }: { readonly cache: CacheRow }): JSX.Element {
    const page = usePage()
    const { resource, frozen, lagMs, absence } = cache
    const [plural, ...rest] = resource.split('.')
    const group = rest.join('.')
    const [how, state] = conditionOf(cache)
    return (
      <tr class={frozen ? 'is-frozen' : ''}>
        <th scope="row">
          {plural}
          {group !== '' && <span class="weak">.{group}</span>}
        </th>
        <td>
          <span class={`state ${how}`}>{state}</span>
        </td>
        <td>
          <div class="actions">
            <button
              type="button"
              aria-label={`${frozen ? 'Thaw' : 'Freeze'} ${resource}`}
              onClick={() => page.control(frozen ? 'thaw' : 'freeze', { resource })}
            >
              {frozen ? 'Thaw' : 'Freeze'}
            </button>
            <LagField label={`Lag of ${resource}`} ms={lagMs} resource={resource} />
            <button
              type="button"
              aria-label={`Restart cache ${resource}`}
              title="Reload this cache and close its watches"
              disabled={absence !== undefined}
              onClick={() => page.control('restart', { resource })}
            >
              Restart cache
            </button>
          </div>
        </td>
        {absence ? (
          <td colSpan={6} class="weak">
            {ABSENCES[absence]}
          </td>
        ) : (
          <Numbers cache={cache} />
        )}
      </tr>
    )
  },
  (before, after) => JSON.stringify(before.cache) === JSON.stringify(after.cache),
)

function Numbers({ cache }: { readonly cache: CacheRow }): JSX.Element {
  const { resource, pending, waiting, history } = cache
  const { oldest } = history
  return (
    <>
      <td data-label="Version" class="number">
        {cache.resourceVersion.toLocaleString('en')}
      </td>
      <td data-label="Held back" class={`number ${pending > 0 ? 'strong' : 'weak'}`}>
        {pending.toLocaleString('en')}
      </td>
      <td data-label="Waiting reads" class={`number ${waiting > 0 ? 'strong' : 'weak'}`}>
        {waiting.toLocaleString('en')}
      </td>
      <td data-label="Watches" class={`number ${cache.watchers > 0 ? '' : 'weak'}`}>
        {cache.watchers.toLocaleString('en')}
      </td>
      <td data-label="Objects" class={`number ${cache.objects > 0 ? '' : 'weak'}`}>
        {cache.objects.toLocaleString('en')}
      </td>
      <td data-label="History" class="history">
        <meter min={0} max={history.capacity} value={history.length} aria-label={`History of ${resource}`} />
        {history.length.toLocaleString('en')} of {history.capacity.toLocaleString('en')}
        {oldest && (
          <span class="weak">
            {' '}
            from {oldest.resourceVersion.toLocaleString('en')}
            <time dateTime={new Date(oldest.time).toISOString()}>, {clock.format(oldest.time)}</time>
          </span>
        )}
      </td>
    </>
  )
}

const clock = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })
