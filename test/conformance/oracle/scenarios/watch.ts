import type { Scenario, Step } from '../../engine/scenario.ts'
import { ns, cmBody, get, post, del, patch, watch, collect, TABLE, POM } from '../../engine/steps.ts'

const base = (n: string): string => `/api/v1/namespaces/${n}/configmaps`
const W = (n: string, q = ''): string => `${base(n)}?watch=true${q ? `&${q}` : ''}`
const churn = (n: string): Step[] => [
  post('w-create', base(n), cmBody('z', { k: '1' }, { labels: { app: 'x' } })),
  patch('w-mod', `${base(n)}/z`, 'merge', { data: { k: '2' } }),
  patch('w-noop', `${base(n)}/z`, 'merge', { data: { k: '2' } }),
  patch('w-unlabel', `${base(n)}/z`, 'merge', { metadata: { labels: { app: 'y' } } }),
  patch('w-relabel', `${base(n)}/z`, 'merge', { metadata: { labels: { app: 'x' } } }),
  del('w-del', `${base(n)}/z`),
]
const seed = (n: string): Step[] => [
  ns(n),
  post('c1', base(n), cmBody('a', { k: '1' }, { labels: { app: 'x' } })),
  post('c2', base(n), cmBody('b')),
]

export default [
  {
    name: 'watch-from-rv',
    steps: [
      ...seed('g-w1'),
      get('list', base('g-w1')),
      watch('w', W('g-w1', 'resourceVersion=${list:metadata.resourceVersion}')),
      ...churn('g-w1'),
      collect('w', { count: 5 }),
    ],
  },
  {
    name: 'watch-unset',
    steps: [...seed('g-w2'), watch('w', W('g-w2')), { sleep: 300 }, ...churn('g-w2'), collect('w', { count: 7 })],
  },
  {
    name: 'watch-rv0',
    steps: [
      ...seed('g-w3'),
      watch('w', W('g-w3', 'resourceVersion=0')),
      { sleep: 300 },
      ...churn('g-w3'),
      collect('w', { count: 7 }),
    ],
  },
  {
    name: 'watch-replay',
    steps: [
      ...seed('g-w4'),
      ...churn('g-w4'),
      watch('w', W('g-w4', 'resourceVersion=${c1:metadata.resourceVersion}')),
      collect('w', { count: 6 }),
      watch('w2', W('g-w4', 'resourceVersion=${w-mod:metadata.resourceVersion}')),
      collect('w2', { count: 3 }),
    ],
  },
  {
    name: 'watch-label-selector',
    steps: [
      ...seed('g-w5'),
      get('list', base('g-w5')),
      watch('w', W('g-w5', 'labelSelector=app%3Dx&resourceVersion=${list:metadata.resourceVersion}')),
      ...churn('g-w5'),
      collect('w', { quietMs: 500 }),
    ],
  },
  {
    name: 'watch-field-selector',
    steps: [
      ...seed('g-w6'),
      get('list', base('g-w6')),
      watch('w', W('g-w6', 'fieldSelector=metadata.name%3Dz&resourceVersion=${list:metadata.resourceVersion}')),
      watch('w2', W('g-w6', 'fieldSelector=metadata.name%21%3Dz&resourceVersion=0')),
      ...churn('g-w6'),
      collect('w', { quietMs: 500 }),
      collect('w2', { quietMs: 500 }),
    ],
  },
  {
    name: 'watch-legacy-path',
    steps: [
      ...seed('g-w7'),
      watch('w', `/api/v1/watch/namespaces/g-w7/configmaps?resourceVersion=\${c1:metadata.resourceVersion}`),
      watch('w2', `/api/v1/watch/namespaces/g-w7/configmaps/a?resourceVersion=0`),
      ...churn('g-w7'),
      collect('w', { quietMs: 500 }),
      collect('w2', { quietMs: 500 }),
    ],
  },
  {
    name: 'watch-initial-events',
    steps: [
      ...seed('g-w8'),
      watch('w', W('g-w8', 'sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true')),
      collect('w', { count: 3, keepOpen: true, id: 'initial' }),
      ...churn('g-w8'),
      collect('w', { count: 8, from: 3, id: 'after' }),
    ],
  },
  {
    name: 'watch-initial-events-rv',
    steps: [
      ...seed('g-w9'),
      get('list', base('g-w9')),
      watch(
        'w',
        W(
          'g-w9',
          'sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=${list:metadata.resourceVersion}',
        ),
      ),
      collect('w', { count: 3 }),
      watch(
        'w0',
        W(
          'g-w9',
          'sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=0',
        ),
      ),
      collect('w0', { count: 3 }),
      watch('wn', W('g-w9', 'sendInitialEvents=true&resourceVersionMatch=NotOlderThan')),
      collect('wn', { quietMs: 700 }),
      watch('wf', W('g-w9', 'sendInitialEvents=false&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true')),
      { sleep: 300 },
      post('x', base('g-w9'), cmBody('x')),
      collect('wf', { quietMs: 500 }),
    ],
  },
  {
    name: 'watch-initial-events-future',
    steps: [
      ...seed('g-w10'),
      watch(
        'w',
        W(
          'g-w10',
          'sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&resourceVersion=${c2:metadata.resourceVersion|add:1000000}',
        ),
      ),
      collect('w', { count: 1, timeoutMs: 6000 }),
    ],
  },
  {
    name: 'watch-future-rv',
    steps: [
      ...seed('g-w11'),
      watch('w', W('g-w11', 'resourceVersion=${c2:metadata.resourceVersion|add:1000000}')),
      { sleep: 300 },
      post('x', base('g-w11'), cmBody('x')),
      collect('w', { quietMs: 800 }),
    ],
  },
  {
    name: 'watch-too-old',
    steps: [
      ...seed('g-w12'),
      watch('w', W('g-w12', 'resourceVersion=1')),
      collect('w', { count: 1 }),
      watch('wt', W('g-w12', 'resourceVersion=1'), { headers: TABLE }),
      collect('wt', { count: 1 }),
    ],
  },
  {
    name: 'watch-invalid',
    steps: [
      ...seed('g-w13'),
      ...[
        'resourceVersion=abc',
        'resourceVersionMatch=NotOlderThan',
        'resourceVersionMatch=Exact&resourceVersion=5',
        'sendInitialEvents=true',
        'sendInitialEvents=true&resourceVersionMatch=Exact&resourceVersion=5',
        'sendInitialEvents=banana',
        'labelSelector=%21%21',
        'fieldSelector=data.k%3Dv',
        'continue=abc',
        'limit=5&continue=abc',
        'timeoutSeconds=banana',
      ].map((q, i) => get(`bad-${i + 1}`, W('g-w13', q), { timeoutMs: 4000 })),
    ],
  },
  {
    name: 'watch-timeout',
    steps: [
      ...seed('g-w14'),
      watch('w', W('g-w14', 'resourceVersion=${c2:metadata.resourceVersion}&timeoutSeconds=1')),
      collect('w', { count: 1, timeoutMs: 4000 }),
    ],
  },
  {
    name: 'watch-bookmarks-at-timeout',
    keepBookmarks: true,
    steps: [
      ...seed('g-w15'),
      watch(
        'w',
        W('g-w15', 'resourceVersion=${c2:metadata.resourceVersion}&timeoutSeconds=5&allowWatchBookmarks=true'),
      ),
      collect('w', { count: 2, timeoutMs: 8000 }),
    ],
  },
  {
    name: 'watch-table',
    steps: [
      ...seed('g-w16'),
      watch('w', W('g-w16', 'resourceVersion=0'), { headers: TABLE }),
      { sleep: 300 },
      ...churn('g-w16'),
      collect('w', { count: 7 }),
    ],
  },
  {
    name: 'watch-partial-metadata',
    steps: [
      ...seed('g-w17'),
      watch('w', W('g-w17', 'resourceVersion=0'), { headers: POM }),
      { sleep: 300 },
      ...churn('g-w17'),
      collect('w', { count: 7 }),
    ],
  },
  {
    name: 'watch-all-namespaces',
    steps: [
      ns('g-w18a'),
      ns('g-w18b'),
      post('c1', base('g-w18a'), cmBody('a', { k: '1' }, { labels: { grp: 'w18' } })),
      watch('w', '/api/v1/configmaps?watch=1&labelSelector=grp%3Dw18&resourceVersion=${c1:metadata.resourceVersion}'),
      post('c2', base('g-w18b'), cmBody('b', { k: '1' }, { labels: { grp: 'w18' } })),
      del('d1', `${base('g-w18a')}/a`),
      del('dall', `${base('g-w18b')}?labelSelector=grp%3Dw18`),
      collect('w', { quietMs: 500 }),
    ],
  },
  {
    name: 'watch-compacted',
    steps: [
      ...seed('g-w19'),
      ...churn('g-w19'),
      post('late', base('g-w19'), cmBody('late')),
      { control: 'compact', args: { revision: '${late:metadata.resourceVersion}' } },
      { sleep: 1500 },
      watch('w', W('g-w19', 'resourceVersion=${c1:metadata.resourceVersion}')),
      collect('w', { quietMs: 600 }),
    ],
  },
] satisfies Scenario[]
