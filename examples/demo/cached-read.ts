import { FreshReadSession, Informer, KubeCache, KubeClient } from '@freshread/client'
import type { Stage } from './scene.ts'

/** Reads a write from a plain informer and from a KubeCache, while their watches lag. */
export async function showCachedRead({ control, baseURL, clock, timeline }: Stage): Promise<void> {
  timeline.heading('Reading from memory: a plain informer, and KubeCache')
  const session = new FreshReadSession({ clock })
  const configMaps = new KubeClient({ baseURL, session }).resource('v1', 'configmaps', { namespace: 'shop' })
  await configMaps.create({ metadata: { name: 'site' }, data: { banner: 'none' } })
  const informer = new Informer(configMaps).start()
  await informer.whenSynced()
  const cache = new KubeCache()
  const view = cache.of(configMaps)
  await view.waitForSession()

  control.lag(200)
  timeline.event('control', 'lag: watches receive events 200 ms late')
  await timeline.ask(
    'FreshRead',
    'PATCH configmap site: banner: sale',
    () => configMaps.patch('site', { data: { banner: 'sale' } }),
    ({ metadata }) => `stored as resourceVersion ${metadata.resourceVersion}`,
  )
  const sentBefore = session.stats().sent
  await timeline.ask('informer', "store.get('site')", async () => informer.store.get('site'), describe)
  await timeline.ask(
    'KubeCache',
    "view.get('site')",
    () => view.get('site'),
    (site) => `${describe(site)}, ${session.stats().sent - sentBefore} requests`,
  )
  informer.stop()
  await cache.close()
  await session.close()
}

function describe(site: { readonly data?: Readonly<Record<string, string>> } | undefined): string {
  const banner = site?.data?.['banner']
  return `banner: ${banner}, ${banner === 'sale' ? 'its own write' : 'stale'}`
}
