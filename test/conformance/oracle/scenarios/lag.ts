// Tests a lagging watch cache. `freeze` holds back all events and progress notifications between storage and the cache,
// `thaw` releases them, and `lag {ms}` delays each one. Writes and direct storage reads are unaffected.
import type { Scenario, Step } from '../../engine/scenario.ts'
import { ns, cmBody, get, post, put, del, patch, watch, collect } from '../../engine/steps.ts'

const base = (n: string): string => `/api/v1/namespaces/${n}/configmaps`
const freeze: Step = { control: 'freeze' }
const thaw: Step = { control: 'thaw' }
const lag = (ms: number): Step => ({ control: 'lag', args: { ms } })
const CR = 'apiserver_watch_cache_consistent_read_total'
const WAIT = ['apiserver_watch_cache_read_wait_seconds_count', 'apiserver_watch_cache_read_wait_seconds_bucket', CR]
// For ConfigMaps, count only consistent reads, because the server's own informers also read them. Cache waits are
// measured on ControllerRevisions, which have less background traffic.
const consistentReadMetrics = (id: string, since?: string): Step => ({
  id,
  metrics: [CR],
  where: { resource: 'configmaps' },
  ...(since ? { since } : {}),
})
const waitMetrics = (id: string, since?: string): Step => ({
  id,
  metrics: WAIT,
  where: { resource: 'controllerrevisions' },
  ...(since ? { since } : {}),
})
const cr = (name: string, revision: unknown): object => ({
  apiVersion: 'apps/v1',
  kind: 'ControllerRevision',
  metadata: { name },
  revision,
  data: { k: 'v' },
})
const crs = '/apis/apps/v1/namespaces/g-lg12/controllerrevisions'
const seed = (n: string): Step[] => [
  ns(n),
  post('c1', base(n), cmBody('a', { k: '1' }, { labels: { app: 'x' } })),
  get('warm', `${base(n)}?resourceVersion=\${c1:metadata.resourceVersion}&resourceVersionMatch=NotOlderThan`),
]
const pin = '${c2:metadata.resourceVersion}'
const behind = (n: string): Step[] => [
  ...seed(n),
  freeze,
  post('c2', base(n), cmBody('b', { k: '2' }, { labels: { app: 'x' } })),
]
/** Returns the lag scenarios for a server with the given feature gates. */
export const lagScenarios = (gates?: Readonly<Record<string, boolean>>): Scenario[] => [
  {
    name: 'lag-get',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg1'),
      consistentReadMetrics('m0'),
      get('unset', `${base('g-lg1')}/b`),
      get('rv0', `${base('g-lg1')}/b?resourceVersion=0`),
      get('old-pin', `${base('g-lg1')}/a?resourceVersion=\${c1:metadata.resourceVersion}`),
      get('pinned', `${base('g-lg1')}/b?resourceVersion=${pin}`),
      get('pinned-other-object', `${base('g-lg1')}/a?resourceVersion=${pin}`),
      get('pinned-missing', `${base('g-lg1')}/zzz?resourceVersion=${pin}`),
      consistentReadMetrics('m1', 'm0'),
      thaw,
      get('pinned-after', `${base('g-lg1')}/b?resourceVersion=${pin}`),
      get('rv0-after', `${base('g-lg1')}/b?resourceVersion=0`),
      consistentReadMetrics('m2', 'm1'),
    ],
  },
  {
    name: 'lag-list',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg2'),
      consistentReadMetrics('m0'),
      get('rv0', `${base('g-lg2')}?resourceVersion=0`),
      consistentReadMetrics('m-rv0', 'm0'),
      get('old-pin', `${base('g-lg2')}?resourceVersion=\${c1:metadata.resourceVersion}`),
      consistentReadMetrics('m-old', 'm-rv0'),
      get('pinned', `${base('g-lg2')}?resourceVersion=${pin}`),
      consistentReadMetrics('m-pinned', 'm-old'),
      get('not-older', `${base('g-lg2')}?resourceVersion=${pin}&resourceVersionMatch=NotOlderThan`),
      consistentReadMetrics('m-not-older', 'm-pinned'),
      get('exact', `${base('g-lg2')}?resourceVersion=${pin}&resourceVersionMatch=Exact`),
      consistentReadMetrics('m-exact', 'm-not-older'),
      thaw,
      get('pinned-after', `${base('g-lg2')}?resourceVersion=${pin}`),
      consistentReadMetrics('m-after', 'm-exact'),
    ],
  },
  {
    name: 'lag-list-consistent',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg3'),
      consistentReadMetrics('m0'),
      get('unset', base('g-lg3')),
      consistentReadMetrics('m-unset', 'm0'),
      get('unset-selector', `${base('g-lg3')}?labelSelector=app%3Dx`),
      consistentReadMetrics('m-sel', 'm-unset'),
      get('unset-limit', `${base('g-lg3')}?limit=1`),
      consistentReadMetrics('m-limit', 'm-sel'),
      thaw,
      get('unset-after', base('g-lg3')),
      consistentReadMetrics('m-after', 'm-limit'),
    ],
  },
  {
    name: 'lag-list-limit',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg4'),
      consistentReadMetrics('m0'),
      get('rv0', `${base('g-lg4')}?limit=1&resourceVersion=0`),
      get('pinned-legacy', `${base('g-lg4')}?limit=1&resourceVersion=${pin}`),
      consistentReadMetrics('m-legacy', 'm0'),
      get('pinned-not-older', `${base('g-lg4')}?limit=1&resourceVersion=${pin}&resourceVersionMatch=NotOlderThan`),
      consistentReadMetrics('m-not-older', 'm-legacy'),
      thaw,
    ],
  },
  {
    name: 'lag-list-all-namespaces',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg5'),
      consistentReadMetrics('m0'),
      get(
        'pinned',
        `/api/v1/configmaps?labelSelector=app%3Dx&fieldSelector=metadata.namespace%3Dg-lg5&resourceVersion=${pin}`,
      ),
      get('unset', '/api/v1/configmaps?labelSelector=app%3Dx&fieldSelector=metadata.namespace%3Dg-lg5'),
      consistentReadMetrics('m1', 'm0'),
      get('name-selector', `${base('g-lg5')}?fieldSelector=metadata.name%3Db&resourceVersion=${pin}`),
      consistentReadMetrics('m2', 'm1'),
      thaw,
    ],
  },
  {
    name: 'lag-watch',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg6'),
      watch('from-old', `${base('g-lg6')}?watch=true&resourceVersion=\${c1:metadata.resourceVersion}`),
      watch('from-pin', `${base('g-lg6')}?watch=true&resourceVersion=${pin}`),
      watch('from-rv0', `${base('g-lg6')}?watch=true&resourceVersion=0`),
      { sleep: 500 },
      collect('from-old', { id: 'from-old-frozen', quietMs: 300, keepOpen: true }),
      collect('from-pin', { id: 'from-pin-frozen', quietMs: 100, keepOpen: true }),
      collect('from-rv0', { id: 'from-rv0-frozen', quietMs: 100, keepOpen: true }),
      post('c3', base('g-lg6'), cmBody('c')),
      thaw,
      collect('from-old', { count: 2 }),
      collect('from-pin', { count: 1 }),
      collect('from-rv0', { count: 3 }),
    ],
  },
  {
    name: 'lag-watch-list',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg7'),
      consistentReadMetrics('m0'),
      watch(
        'wl',
        `${base('g-lg7')}?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=${pin}`,
      ),
      collect('wl', { count: 1, timeoutMs: 6000 }),
      consistentReadMetrics('m1', 'm0'),
      thaw,
      watch(
        'wl2',
        `${base('g-lg7')}?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=${pin}`,
      ),
      collect('wl2', { count: 3, timeoutMs: 6000 }),
    ],
  },
  {
    name: 'lag-watch-list-consistent',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg8'),
      consistentReadMetrics('m0'),
      watch(
        'wl',
        `${base('g-lg8')}?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true`,
      ),
      collect('wl', { count: 1, timeoutMs: 6000 }),
      consistentReadMetrics('m1', 'm0'),
      thaw,
    ],
  },
  {
    name: 'lag-writes',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg9'),
      put('update', `${base('g-lg9')}/b`, {
        ...cmBody('b', { k: '3' }),
        metadata: { name: 'b', resourceVersion: pin },
      }),
      patch('patch', `${base('g-lg9')}/b`, 'merge', { data: { p: '1' } }),
      patch('patch-noop', `${base('g-lg9')}/b`, 'merge', { data: { p: '1' } }),
      put('conflict', `${base('g-lg9')}/b`, {
        ...cmBody('b', { k: '4' }),
        metadata: { name: 'b', resourceVersion: pin },
      }),
      del('delete', `${base('g-lg9')}/b`),
      get('rv0-deleted', `${base('g-lg9')}/b?resourceVersion=0`),
      get('unset-deleted', `${base('g-lg9')}/b`),
      post('again', base('g-lg9'), cmBody('b')),
      del('delete-collection', base('g-lg9')),
      get('rv0-list', `${base('g-lg9')}?resourceVersion=0`),
      thaw,
      { sleep: 500 },
      // With the gate, 1.38 refuses the delete, so `again` has no version.
      get('pinned', `${base('g-lg9')}?resourceVersion=${gates ? pin : '${again:metadata.resourceVersion}'}`),
    ],
  },
  {
    name: 'lag-continue',
    ...(gates ? { gates } : {}),
    steps: [
      ns('g-lg10'),
      post('c1', base('g-lg10'), cmBody('a')),
      post('c2', base('g-lg10'), cmBody('b')),
      post('c3', base('g-lg10'), cmBody('c')),
      get('p1', `${base('g-lg10')}?limit=1`),
      freeze,
      post('c4', base('g-lg10'), cmBody('d')),
      get('p2', `${base('g-lg10')}?limit=1&continue=\${p1:metadata.continue|uri}`),
      get('p3', `${base('g-lg10')}?limit=5&continue=\${p2:metadata.continue|uri}`),
      thaw,
    ],
  },
  {
    name: 'lag-recovers',
    ...(gates ? { gates } : {}),
    steps: [
      ...seed('g-lg11'),
      consistentReadMetrics('m0'),
      lag(900),
      post('c2', base('g-lg11'), cmBody('b')),
      get('pinned', `${base('g-lg11')}/b?resourceVersion=${pin}`),
      consistentReadMetrics('m1', 'm0'),
      post('c3', base('g-lg11'), cmBody('c')),
      get('list-pinned', `${base('g-lg11')}?resourceVersion=\${c3:metadata.resourceVersion}`),
      consistentReadMetrics('m2', 'm1'),
      post('c4', base('g-lg11'), cmBody('d')),
      get('list-unset', base('g-lg11')),
      consistentReadMetrics('m3', 'm2'),
      lag(0),
    ],
  },
  {
    name: 'lag-wait-metrics',
    ...(gates ? { gates } : {}),
    steps: [
      ns('g-lg12'),
      post('c1', crs, cr('a', 1)),
      get('warm', `${crs}?resourceVersion=\${c1:metadata.resourceVersion}&resourceVersionMatch=NotOlderThan`),
      waitMetrics('m0'),
      get('rv0', `${crs}?resourceVersion=0`),
      get('satisfied', `${crs}/a?resourceVersion=\${c1:metadata.resourceVersion}`),
      get('unset', `${crs}/a`),
      get('consistent', crs),
      waitMetrics('m1', 'm0'),
      freeze,
      post('c2', crs, cr('b', 2)),
      get('pinned-get', `${crs}/b?resourceVersion=${pin}`),
      waitMetrics('m2', 'm1'),
      get('pinned-list', `${crs}?resourceVersion=${pin}`),
      waitMetrics('m3', 'm2'),
      get('consistent-late', crs),
      waitMetrics('m4', 'm3'),
      thaw,
      lag(700),
      post('c3', crs, cr('c', 3)),
      get('short', `${crs}/c?resourceVersion=\${c3:metadata.resourceVersion}`),
      waitMetrics('m5', 'm4'),
      lag(0),
    ],
  },
]
export default lagScenarios()
