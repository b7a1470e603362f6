import type { Scenario, Step } from '../../engine/scenario.ts'
import { cmBody, collect, del, get, ns, POM, POML, post, TABLE, watch } from '../../engine/steps.ts'

const [ZERO, HALF, END] = ['0x0000000000000000', '0x8000000000000000', '0x10000000000000000']
const range = (field: string, start: string, end: string): string =>
  `shardRange(object.metadata.${field}, '${start}', '${end}')`
const query = (selector: string): string => `shardSelector=${encodeURIComponent(selector)}`

// Uids are random, so the scenarios shard by namespace. Only `a-shard` hashes into the lower half.
const NAMESPACES = ['a-shard', 'b-shard']
const LOWER = query(range('namespace', ZERO, HALF))
const UPPER = query(range('namespace', HALF, END))

const MAPS = '/api/v1/configmaps?labelSelector=sharded'
const mapsIn = (namespace: string): string => `/api/v1/namespaces/${namespace}/configmaps`
const createMaps = (name: string): Step[] =>
  NAMESPACES.map((namespace) =>
    post(`create-${namespace}-${name}`, mapsIn(namespace), cmBody(name, {}, { labels: { sharded: 'yes' } })),
  )
const setUp = [...NAMESPACES.map((name) => ns(name)), ...createMaps('one'), ...createMaps('two')]

const INITIAL_EVENTS = 'watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true'

const reads: Step[] = [
  ...setUp,
  get('lower', `${MAPS}&${LOWER}`),
  get('upper', `${MAPS}&${UPPER}`),
  get('metadata', `${MAPS}&${LOWER}`, { headers: POML }),
  get('table', `${MAPS}&${LOWER}`, { headers: TABLE }),
  get('first-page', `${mapsIn('a-shard')}?${LOWER}&limit=1`),
  get('second-page', `${mapsIn('a-shard')}?${LOWER}&limit=1&continue=\${first-page:metadata.continue|uri}`),
  get('by-name', `${mapsIn('b-shard')}?${LOWER}&fieldSelector=metadata.name%3Done`),
  get('get', `${mapsIn('b-shard')}/one?${LOWER}`),
  get('invalid', `${MAPS}&shardSelector=x`),
  watch('watch', `${MAPS}&${LOWER}&${INITIAL_EVENTS}`),
  watch('watch-metadata', `${MAPS}&${UPPER}&${INITIAL_EVENTS}`, { headers: POM }),
  { sleep: 300 },
  ...createMaps('three'),
  collect('watch'),
  collect('watch-metadata'),
  del('delete-other-shard', `${mapsIn('b-shard')}?${LOWER}`),
  del('delete-own-shard', `${mapsIn('a-shard')}?${LOWER}`),
  get('remaining', MAPS),
]

const SELECTORS: Readonly<Record<string, string>> = {
  'all-uids': range('uid', ZERO, END),
  'two-ranges': `${range('namespace', HALF, END)}||${range('namespace', ZERO, HALF)}`,
  'exact-hash': range('namespace', '0x3773d016b4a3b4bd', '0x3773d016b4a3b4be'),
  'end-is-excluded': range('namespace', ZERO, '0x3773d016b4a3b4bd'),
  'other-spelling': ` ( shardRange( object.metadata.namespace,"${ZERO}" , "${HALF}" ) ) `,
  blank: ' ',
  'two-fields': `${range('uid', ZERO, HALF)} || ${range('namespace', HALF, END)}`,
  and: `${range('uid', ZERO, HALF)} && ${range('uid', HALF, END)}`,
  name: range('name', ZERO, HALF),
  short: range('uid', '0x0', HALF),
  'upper-case': range('uid', ZERO, '0xA000000000000000'),
  'empty-range': range('uid', HALF, HALF),
  'too-large': range('uid', ZERO, '0x20000000000000000'),
}

const WIDGETS = '/apis/sharding.example.com/v1'
const customResources: Step[] = [
  ...NAMESPACES.map((name) => ns(name)),
  post('crd', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: 'widgets.sharding.example.com' },
    spec: {
      group: 'sharding.example.com',
      names: { plural: 'widgets', kind: 'Widget' },
      scope: 'Namespaced',
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  }),
  { sleep: 3000 },
  ...NAMESPACES.map((namespace) =>
    post(`create-${namespace}`, `${WIDGETS}/namespaces/${namespace}/widgets`, {
      apiVersion: 'sharding.example.com/v1',
      kind: 'Widget',
      metadata: { name: 'one' },
    }),
  ),
  { sleep: 1000 },
  get('lower', `${WIDGETS}/widgets?${LOWER}`),
  get('metadata', `${WIDGETS}/widgets?${LOWER}`, { headers: POML }),
  watch('watch', `${WIDGETS}/widgets?${UPPER}&${INITIAL_EVENTS}`),
  collect('watch'),
  del('delete-other-shard', `${WIDGETS}/namespaces/b-shard/widgets?${LOWER}`),
  get('remaining', `${WIDGETS}/widgets`),
]

const gates = { ShardedListAndWatch: true }

export default [
  { name: 'sharding-reads', about: 'Lists, watches and collection deletes of a shard.', gates, steps: reads },
  { name: 'sharding-disabled', about: 'Without the feature gate, the server ignores shardSelector.', steps: reads },
  {
    name: 'sharding-selectors',
    about: 'The grammar and the hash of shardSelector.',
    gates,
    steps: [...setUp, ...Object.entries(SELECTORS).map(([id, selector]) => get(id, `${MAPS}&${query(selector)}`))],
  },
  { name: 'sharding-custom-resources', about: 'Shards of a custom resource.', gates, steps: customResources },
] satisfies Scenario[]
