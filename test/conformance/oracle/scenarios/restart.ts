// The `restart` step reloads every watch cache from storage, so the caches lose their event history.
// The `compact {revision}` step discards the storage's history before that revision.
import type { Scenario, Step } from '../../engine/scenario.ts'
import { ns, cmBody, get, post, del, watch, collect, TABLE } from '../../engine/steps.ts'

const base = (n: string): string => `/api/v1/namespaces/${n}/configmaps`
const seed = (n: string): Step[] => [
  ns(n),
  post('c1', base(n), cmBody('a', { k: '1' }, { labels: { app: 'x' } })),
  post('c2', base(n), cmBody('b')),
  post('c3', base(n), cmBody('c')),
]
const restart: Step = { control: 'restart' }
const compact = (revision: string): Step => ({ control: 'compact', args: { revision } })

export default [
  {
    name: 'restart-watch-too-old',
    steps: [
      ...seed('g-rs1'),
      restart,
      watch('old', `${base('g-rs1')}?watch=true&resourceVersion=\${c1:metadata.resourceVersion}`),
      collect('old', { count: 1, timeoutMs: 3000 }),
      watch('old-table', `${base('g-rs1')}?watch=true&resourceVersion=\${c1:metadata.resourceVersion}`, {
        headers: TABLE,
      }),
      collect('old-table', { count: 1, timeoutMs: 3000 }),
      watch('one', `${base('g-rs1')}?watch=true&resourceVersion=1`),
      collect('one', { count: 1, timeoutMs: 3000 }),
      watch(
        'old-initial',
        `${base('g-rs1')}?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=\${c1:metadata.resourceVersion}`,
      ),
      collect('old-initial', { count: 4, timeoutMs: 3000 }),
      get('list', base('g-rs1')),
      watch('fresh', `${base('g-rs1')}?watch=true&resourceVersion=\${list:metadata.resourceVersion}`),
      post('c4', base('g-rs1'), cmBody('d')),
      collect('fresh', { count: 1, timeoutMs: 3000 }),
      watch('from-c4', `${base('g-rs1')}?watch=true&resourceVersion=\${c4:metadata.resourceVersion}`),
      post('c5', base('g-rs1'), cmBody('e')),
      collect('from-c4', { count: 1, timeoutMs: 3000 }),
    ],
  },
  {
    name: 'restart-list',
    steps: [
      ...seed('g-rs2'),
      get('p1', `${base('g-rs2')}?limit=1`),
      del('del-b', `${base('g-rs2')}/b`),
      restart,
      get('exact-old', `${base('g-rs2')}?resourceVersion=\${c2:metadata.resourceVersion}&resourceVersionMatch=Exact`),
      get(
        'exact-before-delete',
        `${base('g-rs2')}?resourceVersion=\${c3:metadata.resourceVersion}&resourceVersionMatch=Exact`,
      ),
      get('not-older-old', `${base('g-rs2')}?resourceVersion=\${c1:metadata.resourceVersion}`),
      get('limit-old', `${base('g-rs2')}?limit=1&resourceVersion=\${c2:metadata.resourceVersion}`),
      get('p2', `${base('g-rs2')}?limit=1&continue=\${p1:metadata.continue|uri}`),
      get('rv0', `${base('g-rs2')}?resourceVersion=0`),
      get('unset', base('g-rs2')),
      get('get-old', `${base('g-rs2')}/a?resourceVersion=\${c1:metadata.resourceVersion}`),
      get('get-deleted', `${base('g-rs2')}/b?resourceVersion=0`),
    ],
  },
  {
    name: 'restart-compacted',
    steps: [
      ...seed('g-rs3'),
      get('p1', `${base('g-rs3')}?limit=1`),
      post('late', base('g-rs3'), cmBody('late')),
      post('later', base('g-rs3'), cmBody('later')),
      compact('${later:metadata.resourceVersion}'),
      restart,
      get('exact-old', `${base('g-rs3')}?resourceVersion=\${c2:metadata.resourceVersion}&resourceVersionMatch=Exact`),
      get('limit-old', `${base('g-rs3')}?limit=1&resourceVersion=\${c2:metadata.resourceVersion}`),
      get(
        'not-older-old',
        `${base('g-rs3')}?resourceVersion=\${c2:metadata.resourceVersion}&resourceVersionMatch=NotOlderThan`,
      ),
      get('p2', `${base('g-rs3')}?limit=1&continue=\${p1:metadata.continue|uri}`),
      get('p2-again', `${base('g-rs3')}?limit=1&continue=\${p2:metadata.continue|uri}`),
      get('p2-rest', `${base('g-rs3')}?limit=10&continue=\${p2-again:metadata.continue|uri}`),
      watch('old', `${base('g-rs3')}?watch=true&resourceVersion=\${c1:metadata.resourceVersion}`),
      collect('old', { count: 1, timeoutMs: 3000 }),
    ],
  },
  {
    name: 'restart-pinned',
    steps: [
      ...seed('g-rs4'),
      restart,
      get('pin-get', `${base('g-rs4')}/c?resourceVersion=\${c3:metadata.resourceVersion}`),
      get('pin-list', `${base('g-rs4')}?resourceVersion=\${c3:metadata.resourceVersion}`),
      ns('g-rs4-other'),
      get('pin-cross-type', `${base('g-rs4')}?resourceVersion=\${ns-g-rs4-other:metadata.resourceVersion}`),
      get('pin-cross-type-get', `${base('g-rs4')}/a?resourceVersion=\${ns-g-rs4-other:metadata.resourceVersion}`),
      get('future', `${base('g-rs4')}?resourceVersion=\${ns-g-rs4-other:metadata.resourceVersion|add:5000}`),
    ],
  },
  {
    name: 'cross-type-pin',
    steps: [
      ...seed('g-rs5'),
      post('secret', '/api/v1/namespaces/g-rs5/secrets', {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 's' },
        stringData: { a: '1' },
      }),
      get('list', `${base('g-rs5')}?resourceVersion=\${secret:metadata.resourceVersion}`),
      get('get', `${base('g-rs5')}/a?resourceVersion=\${secret:metadata.resourceVersion}`),
      get('secrets', `/api/v1/namespaces/g-rs5/secrets?resourceVersion=\${secret:metadata.resourceVersion}`),
    ],
  },
] satisfies Scenario[]
