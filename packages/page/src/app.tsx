import type { JSX } from 'preact'
import { CacheBadges } from './caches/cache-badges.tsx'
import { FaultBadges } from './faults/fault-badges.tsx'
import { LazyPanel } from './lazy-panel.tsx'
import { usePage, type Page } from './page.ts'
import { PANELS, type Panel } from './panels.ts'
import { Reads } from './timeline/reads.tsx'

export function App(): JSX.Element {
  const page = usePage()
  const info = page.live.info.value
  const failure = page.live.failure.value
  const panels = info ? PANELS.filter(({ needsCluster }) => info.hasCluster || !needsCluster) : []
  const open = panels.find(({ id }) => id === page.panel.value) ?? panels[0]
  return (
    <>
      <Header offersThaw={open?.id !== 'caches'} />
      <main>
        {failure !== undefined && page.live.state.value === undefined && (
          <p class="notice" role="alert">
            {page.cluster.token?.isSignedOut.value ? 'This server needs an admin token.' : failure}
          </p>
        )}
        {open && <Panels panels={panels} open={open} />}
      </main>
    </>
  )
}

/** Shows the server's state. A freeze affects every tab, so tabs without cache controls get a Thaw button here. */
function Header({ offersThaw }: { readonly offersThaw: boolean }): JSX.Element {
  const page = usePage()
  const { live, problem } = page
  const state = live.state.value
  const caches = live.caches.value
  const total = (column: 'pending' | 'waiting'): number => caches.reduce((sum, cache) => sum + cache[column], 0)
  const isFrozen = caches.some((cache) => cache.frozen)
  const { token } = page.cluster
  const obstacle = obstacleOf(page)
  return (
    <header class="head">
      <h1>FreshRead</h1>
      <p class="facts" role="status">
        {obstacle === undefined ? <CacheBadges /> : <span class="state is-lost">{obstacle}</span>}
        {obstacle === undefined && <FaultBadges />}
      </p>
      {token?.isSignedOut.value && (
        <button type="button" class="primary" onClick={() => token.ask()}>
          Sign in
        </button>
      )}
      {isFrozen && offersThaw && (
        <button type="button" onClick={() => page.control('thaw')}>
          Thaw all
        </button>
      )}
      {state !== undefined && (
        <dl class="facts">
          <Fact name="resourceVersion" value={state.revision} />
          <Fact
            name="changes held"
            value={total('pending')}
            title="Changes in storage that a freeze or lag is holding back from the watch caches"
          />
          <Fact
            name="waiting reads"
            value={total('waiting')}
            title="Reads that are waiting for a watch cache to catch up with the resourceVersion that they need"
          />
          <Fact
            name="client watches"
            value={state.watches}
            title="Open watches of clients. The table of caches also counts those of the simulated cluster"
          />
        </dl>
      )}
      {problem.value !== undefined && (
        <p class="problem" role="alert">
          {problem.value}
          <button type="button" aria-label="Dismiss" onClick={() => (problem.value = undefined)}>
            ×
          </button>
        </p>
      )}
    </header>
  )
}

/** Why the page cannot follow the server. */
function obstacleOf({ cluster, live }: Page): string | undefined {
  if (cluster.token?.isSignedOut.value) return 'Signed out'
  return live.isConnected.value ? undefined : 'no connection to the server'
}

interface FactProps {
  readonly name: string
  readonly value: number
  /** The tooltip, for a name that does not explain itself. */
  readonly title?: string
}

function Fact({ name, value, title }: FactProps): JSX.Element {
  return (
    <div class={value > 0 ? '' : 'weak'} title={title}>
      <dt>{name}</dt>
      <dd>{value.toLocaleString('en')}</dd>
    </div>
  )
}

/** The tabs, and the panel that is open. */
function Panels({ panels, open }: { readonly panels: readonly Panel[]; readonly open: Panel }): JSX.Element {
  const page = usePage()
  const move = (event: KeyboardEvent): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
    if (step === undefined) return
    const next = panels[(panels.indexOf(open) + step + panels.length) % panels.length]!
    page.open(next.id)
    document.getElementById(`tab-${next.id}`)!.focus()
  }
  const Content = open.content
  return (
    <section class="panels">
      <div role="tablist" aria-label="Panels" onKeyDown={move}>
        {panels.map(({ id, title }) => (
          <button
            key={id}
            id={`tab-${id}`}
            type="button"
            role="tab"
            aria-selected={id === open.id}
            aria-controls="panel"
            tabIndex={id === open.id ? 0 : -1}
            onClick={() => page.open(id)}
          >
            {title}
          </button>
        ))}
      </div>
      <Reads panel={open} />
      <div id="panel" role="tabpanel" aria-labelledby={`tab-${open.id}`}>
        {'load' in Content ? <LazyPanel key={open.id} load={Content.load} /> : <Content />}
      </div>
    </section>
  )
}
