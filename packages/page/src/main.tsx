import './locale.ts'
import { render } from 'preact'
import { withAdminToken } from './admin-fetch.ts'
import { App } from './app.tsx'
import { Cluster } from './cluster.ts'
import { Page, PageProvider } from './page.ts'
import { pathPrefix } from './path-prefix.ts'
import './styles.css'

// The dashboard connects to the server that serves it. The static site starts a server in the browser instead.
const isSite = import.meta.env.MODE === 'site'
const cluster = isSite
  ? await (await import('./server-in-page.ts')).startCluster()
  : new Cluster(withAdminToken((path, init) => fetch(pathPrefix + path, init)))

const page = new Page(cluster)
// The playground starts without workloads, and its sample requests show in the timeline.
if (isSite) page.panel.value ||= 'caches'
render(
  <PageProvider value={page}>
    <App />
  </PageProvider>,
  document.body,
)
if (isSite) page.toggleSamples()
void page.live.follow(page.cluster, new AbortController().signal)
