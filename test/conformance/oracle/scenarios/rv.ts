import type { Scenario, Step } from '../../engine/scenario.ts'
import { ns, cmBody, get, post, del } from '../../engine/steps.ts'

const base = (n: string): string => `/api/v1/namespaces/${n}/configmaps`
const last = '${c3:metadata.resourceVersion}'
const future = '${c3:metadata.resourceVersion|add:1000000}'
const seed = (n: string): Step[] => [
  ns(n),
  post('c1', base(n), cmBody('a')),
  post('c2', base(n), cmBody('b', { k: '2' }, { labels: { app: 'x' } })),
  post('c3', base(n), cmBody('c', { k: '3' }, { labels: { app: 'x' } })),
]
const many = (id: string, path: string, qs: readonly string[]): Step[] =>
  qs.map((q, i) => get(`${id}-${i + 1}`, `${path}?${q}`, { timeoutMs: 7000 }))

export default [
  {
    name: 'rv-get',
    steps: [
      ...seed('g-rvget'),
      ...many('get', `${base('g-rvget')}/a`, [
        'resourceVersion=',
        'resourceVersion=0',
        `resourceVersion=\${c1:metadata.resourceVersion}`,
        `resourceVersion=${last}`,
        'resourceVersion=abc',
        'resourceVersion=-1',
        'resourceVersion=1.5',
        'resourceVersion=99999999999999999999999',
        'resourceVersion=00',
        'resourceVersion=007',
        'resourceVersion=%2B5',
        'resourceVersion=18446744073709551615',
        'resourceVersionMatch=NotOlderThan',
        `resourceVersion=0&resourceVersionMatch=Exact`,
      ]),
      get('future', `${base('g-rvget')}/a?resourceVersion=${future}`),
      get('future-missing', `${base('g-rvget')}/zzz?resourceVersion=${future}`),
      get('missing-rv0', `${base('g-rvget')}/zzz?resourceVersion=0`),
    ],
  },
  {
    name: 'rv-list-valid',
    steps: [
      ...seed('g-rvl'),
      ...many('list', base('g-rvl'), [
        '',
        'resourceVersion=',
        'resourceVersion=0',
        `resourceVersion=${last}`,
        `resourceVersion=${last}&resourceVersionMatch=NotOlderThan`,
        `resourceVersion=${last}&resourceVersionMatch=Exact`,
        `resourceVersion=\${c1:metadata.resourceVersion}&resourceVersionMatch=Exact`,
        `resourceVersion=\${c2:metadata.resourceVersion}&resourceVersionMatch=Exact`,
        `resourceVersion=\${c1:metadata.resourceVersion}&resourceVersionMatch=NotOlderThan`,
        `resourceVersion=\${c1:metadata.resourceVersion}`,
        'resourceVersion=0&resourceVersionMatch=NotOlderThan',
      ]),
    ],
  },
  {
    name: 'rv-list-invalid',
    steps: [
      ...seed('g-rvi'),
      ...many('list', base('g-rvi'), [
        'resourceVersionMatch=NotOlderThan',
        'resourceVersionMatch=Exact',
        'resourceVersion=0&resourceVersionMatch=Exact',
        `resourceVersion=${last}&resourceVersionMatch=Nope`,
        'resourceVersion=abc',
        'resourceVersion=-5',
        'resourceVersion=1.0',
        'resourceVersion=99999999999999999999999',
        'resourceVersion=007',
        'resourceVersion=abc&resourceVersionMatch=Exact',
        'limit=abc',
        'limit=-1',
        'continue=garbage',
        `continue=garbage&resourceVersion=${last}`,
        `limit=1&continue=garbage&resourceVersionMatch=Exact&resourceVersion=${last}`,
        'sendInitialEvents=true',
        'sendInitialEvents=true&resourceVersionMatch=NotOlderThan',
        'timeoutSeconds=abc',
        'allowWatchBookmarks=true',
        'allowWatchBookmarks=banana',
        'watch=banana',
      ]),
    ],
  },
  {
    name: 'rv-list-future',
    steps: [
      ...seed('g-rvf'),
      get('unset-match', `${base('g-rvf')}?resourceVersion=${future}`),
      get('not-older', `${base('g-rvf')}?resourceVersion=${future}&resourceVersionMatch=NotOlderThan`),
      get('exact', `${base('g-rvf')}?resourceVersion=${future}&resourceVersionMatch=Exact`),
      get('limit', `${base('g-rvf')}?resourceVersion=${future}&limit=1`),
      get('limit-not-older', `${base('g-rvf')}?resourceVersion=${future}&resourceVersionMatch=NotOlderThan&limit=1`),
      get('enormous', `${base('g-rvf')}?resourceVersion=9223372036854775807`),
      get('enormous-uint64', `${base('g-rvf')}?resourceVersion=18446744073709551615`),
    ],
  },
  {
    name: 'rv-list-limit',
    steps: [
      ...seed('g-rvll'),
      ...many('list', base('g-rvll'), [
        'limit=1',
        'limit=1&resourceVersion=0',
        `limit=1&resourceVersion=${last}`,
        `limit=1&resourceVersion=${last}&resourceVersionMatch=NotOlderThan`,
        `limit=1&resourceVersion=${last}&resourceVersionMatch=Exact`,
        `limit=1&resourceVersion=\${c1:metadata.resourceVersion}`,
        `limit=1&resourceVersion=\${c1:metadata.resourceVersion}&resourceVersionMatch=NotOlderThan`,
        'limit=2&labelSelector=app%3Dx',
        'limit=1&labelSelector=app%3Dx',
        'limit=1&fieldSelector=metadata.name%3Dc',
        'limit=3',
        'limit=4',
        'limit=0',
        'limit=1&resourceVersion=0&resourceVersionMatch=NotOlderThan',
      ]),
    ],
  },
  {
    name: 'pagination',
    steps: [
      ns('g-pag'),
      ...['a', 'b', 'c', 'd', 'e'].map((n) =>
        post(`c-${n}`, base('g-pag'), cmBody(n, { k: n }, { labels: { odd: String(['a', 'c', 'e'].includes(n)) } })),
      ),
      get('p1', `${base('g-pag')}?limit=2`),
      post('mid-write', base('g-pag'), cmBody('cc')),
      del('mid-delete', `${base('g-pag')}/d`),
      get('p2', `${base('g-pag')}?limit=2&continue=\${p1:metadata.continue|uri}`),
      get('p3', `${base('g-pag')}?limit=2&continue=\${p2:metadata.continue|uri}`),
      get('p2-big', `${base('g-pag')}?limit=100&continue=\${p1:metadata.continue|uri}`),
      get('p2-nolimit', `${base('g-pag')}?continue=\${p1:metadata.continue|uri}`),
      get(
        'p2-with-rv',
        `${base('g-pag')}?limit=2&continue=\${p1:metadata.continue|uri}&resourceVersion=\${p1:metadata.resourceVersion}`,
      ),
      get('p2-rv0', `${base('g-pag')}?limit=2&continue=\${p1:metadata.continue|uri}&resourceVersion=0`),
      get('p2-match', `${base('g-pag')}?limit=2&continue=\${p1:metadata.continue|uri}&resourceVersionMatch=Exact`),
      get('fresh', `${base('g-pag')}?limit=100`),
      get('sel1', `${base('g-pag')}?limit=1&labelSelector=odd%3Dtrue`),
      get('sel2', `${base('g-pag')}?limit=1&labelSelector=odd%3Dtrue&continue=\${sel1:metadata.continue|uri}`),
      get('other-ns-token', `/api/v1/namespaces/default/configmaps?limit=1&continue=\${p1:metadata.continue|uri}`),
      get('all-ns', '/api/v1/configmaps?limit=1&fieldSelector=metadata.namespace%3Dg-pag'),
    ],
  },
  {
    name: 'pagination-expired',
    steps: [
      ns('g-pexp'),
      ...['a', 'b', 'c', 'd'].map((n) => post(`c-${n}`, base('g-pexp'), cmBody(n))),
      get('p1', `${base('g-pexp')}?limit=1`),
      post('later1', base('g-pexp'), cmBody('e')),
      post('later2', base('g-pexp'), cmBody('f')),
      { control: 'compact', args: { revision: '${later2:metadata.resourceVersion}' } },
      { sleep: 1500 },
      get('p2', `${base('g-pexp')}?limit=1&continue=\${p1:metadata.continue|uri}`),
      get('p2-inconsistent', `${base('g-pexp')}?limit=1&continue=\${p2:metadata.continue|uri}`),
      get('exact-old', `${base('g-pexp')}?resourceVersion=\${p1:metadata.resourceVersion}&resourceVersionMatch=Exact`),
      get('limit-old', `${base('g-pexp')}?resourceVersion=\${p1:metadata.resourceVersion}&limit=1`),
      get(
        'not-older-old',
        `${base('g-pexp')}?resourceVersion=\${p1:metadata.resourceVersion}&resourceVersionMatch=NotOlderThan`,
      ),
    ],
  },
  {
    name: 'rv-after-delete',
    steps: [
      ...seed('g-rvd'),
      del('del-a', `${base('g-rvd')}/a`),
      get('list', base('g-rvd')),
      get('exact-before-delete', `${base('g-rvd')}?resourceVersion=${last}&resourceVersionMatch=Exact`),
      del('del-all', base('g-rvd')),
      get('list-empty', base('g-rvd')),
    ],
  },
] satisfies Scenario[]
