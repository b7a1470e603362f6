// The watch cache is made to lag: `freeze` holds back every event and progress
// notification on its way from the store to the cache, `thaw` lets them go,
// `lag {ms}` delays each of them. Writes and direct store reads are unaffected.
import type { Scenario, Step } from '../../engine/scenario.ts'
import { ns, cmBody, get, post, put, del, patch, watch, collect } from '../steps.ts'

const base = (n: string): string => `/api/v1/namespaces/${n}/configmaps`
const freeze: Step = { control: 'freeze' }
const thaw: Step = { control: 'thaw' }
const lag = (ms: number): Step => ({ control: 'lag', args: { ms } })
const CR = 'apiserver_watch_cache_consistent_read_total'
const WAIT = ['apiserver_watch_cache_read_wait_seconds_count', 'apiserver_watch_cache_read_wait_seconds_bucket', CR]
// The server's own informers read configmaps too: only consistent reads are counted there, waits on a quieter kind.
const m = (id: string, since?: string): Step => ({
  id,
  metrics: [CR],
  where: { resource: 'configmaps' },
  ...(since ? { since } : {}),
})
const mw = (id: string, since?: string): Step => ({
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
/** The scenarios on a server with these gates. */
export const lagScenarios = (gates?: Readonly<Record<string, boolean>>): Scenario[] => [
  {
    name: 'lag-get',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg1'),
      m('m0'),
      get('unset', `${base('g-lg1')}/b`),
      get('rv0', `${base('g-lg1')}/b?resourceVersion=0`),
      get('old-pin', `${base('g-lg1')}/a?resourceVersion=\${c1:metadata.resourceVersion}`),
      get('pinned', `${base('g-lg1')}/b?resourceVersion=${pin}`),
      get('pinned-other-object', `${base('g-lg1')}/a?resourceVersion=${pin}`),
      get('pinned-missing', `${base('g-lg1')}/zzz?resourceVersion=${pin}`),
      m('m1', 'm0'),
      thaw,
      get('pinned-after', `${base('g-lg1')}/b?resourceVersion=${pin}`),
      get('rv0-after', `${base('g-lg1')}/b?resourceVersion=0`),
      m('m2', 'm1'),
    ],
  },
  {
    name: 'lag-list',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg2'),
      m('m0'),
      get('rv0', `${base('g-lg2')}?resourceVersion=0`),
      m('m-rv0', 'm0'),
      get('old-pin', `${base('g-lg2')}?resourceVersion=\${c1:metadata.resourceVersion}`),
      m('m-old', 'm-rv0'),
      get('pinned', `${base('g-lg2')}?resourceVersion=${pin}`),
      m('m-pinned', 'm-old'),
      get('not-older', `${base('g-lg2')}?resourceVersion=${pin}&resourceVersionMatch=NotOlderThan`),
      m('m-not-older', 'm-pinned'),
      get('exact', `${base('g-lg2')}?resourceVersion=${pin}&resourceVersionMatch=Exact`),
      m('m-exact', 'm-not-older'),
      thaw,
      get('pinned-after', `${base('g-lg2')}?resourceVersion=${pin}`),
      m('m-after', 'm-exact'),
    ],
  },
  {
    name: 'lag-list-consistent',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg3'),
      m('m0'),
      get('unset', base('g-lg3')),
      m('m-unset', 'm0'),
      get('unset-selector', `${base('g-lg3')}?labelSelector=app%3Dx`),
      m('m-sel', 'm-unset'),
      get('unset-limit', `${base('g-lg3')}?limit=1`),
      m('m-limit', 'm-sel'),
      thaw,
      get('unset-after', base('g-lg3')),
      m('m-after', 'm-limit'),
    ],
  },
  {
    name: 'lag-list-limit',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg4'),
      m('m0'),
      get('rv0', `${base('g-lg4')}?limit=1&resourceVersion=0`),
      get('pinned-legacy', `${base('g-lg4')}?limit=1&resourceVersion=${pin}`),
      m('m-legacy', 'm0'),
      get('pinned-not-older', `${base('g-lg4')}?limit=1&resourceVersion=${pin}&resourceVersionMatch=NotOlderThan`),
      m('m-not-older', 'm-legacy'),
      thaw,
    ],
  },
  {
    name: 'lag-list-all-namespaces',
    ...(gates ? { gates } : {}),
    steps: [
      ...behind('g-lg5'),
      m('m0'),
      get(
        'pinned',
        `/api/v1/configmaps?labelSelector=app%3Dx&fieldSelector=metadata.namespace%3Dg-lg5&resourceVersion=${pin}`,
      ),
      get('unset', '/api/v1/configmaps?labelSelector=app%3Dx&fieldSelector=metadata.namespace%3Dg-lg5'),
      m('m1', 'm0'),
      get('name-selector', `${base('g-lg5')}?fieldSelector=metadata.name%3Db&resourceVersion=${pin}`),
      m('m2', 'm1'),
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
      m('m0'),
      watch(
        'wl',
        `${base('g-lg7')}?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=${pin}`,
      ),
      collect('wl', { count: 1, timeoutMs: 6000 }),
      m('m1', 'm0'),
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
      m('m0'),
      watch(
        'wl',
        `${base('g-lg8')}?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true`,
      ),
      collect('wl', { count: 1, timeoutMs: 6000 }),
      m('m1', 'm0'),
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
      get('pinned', `${base('g-lg9')}?resourceVersion=\${again:metadata.resourceVersion}`),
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
      m('m0'),
      lag(900),
      post('c2', base('g-lg11'), cmBody('b')),
      get('pinned', `${base('g-lg11')}/b?resourceVersion=${pin}`),
      m('m1', 'm0'),
      post('c3', base('g-lg11'), cmBody('c')),
      get('list-pinned', `${base('g-lg11')}?resourceVersion=\${c3:metadata.resourceVersion}`),
      m('m2', 'm1'),
      post('c4', base('g-lg11'), cmBody('d')),
      get('list-unset', base('g-lg11')),
      m('m3', 'm2'),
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
      mw('m0'),
      get('rv0', `${crs}?resourceVersion=0`),
      get('satisfied', `${crs}/a?resourceVersion=\${c1:metadata.resourceVersion}`),
      get('unset', `${crs}/a`),
      get('consistent', crs),
      mw('m1', 'm0'),
      freeze,
      post('c2', crs, cr('b', 2)),
      get('pinned-get', `${crs}/b?resourceVersion=${pin}`),
      mw('m2', 'm1'),
      get('pinned-list', `${crs}?resourceVersion=${pin}`),
      mw('m3', 'm2'),
      get('consistent-late', crs),
      mw('m4', 'm3'),
      thaw,
      lag(700),
      post('c3', crs, cr('c', 3)),
      get('short', `${crs}/c?resourceVersion=\${c3:metadata.resourceVersion}`),
      mw('m5', 'm4'),
      lag(0),
    ],
  },
]
export default lagScenarios()
