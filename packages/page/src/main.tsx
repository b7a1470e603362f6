import './locale.ts'
import { render } from 'preact'
import { App } from './app.tsx'
import { connectOverNetwork } from './network.ts'
import { Page, PageProvider } from './page.ts'
import { keepFocus } from './ui/keep-focus.ts'
import { ignoreRepeatedClicks } from './ui/repeated-clicks.ts'
import './styles.css'

// The dashboard connects to the server that serves it. The static site starts a server in the browser instead.
const isSite = import.meta.env.MODE === 'site'
const cluster = isSite ? await (await import('./server-in-page.ts')).startCluster() : connectOverNetwork()

// The playground starts without workloads, and its sample requests show in the timeline.
if (isSite && location.hash === '') history.replaceState(null, '', '#caches')
ignoreRepeatedClicks()
keepFocus()
const page = new Page(cluster)
render(
  <PageProvider value={page}>
    <App />
  </PageProvider>,
  document.body,
)
if (isSite) page.toggleSamples()
void page.live.follow(page.cluster, new AbortController().signal)
