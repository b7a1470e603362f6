/** The lab's clients by package name, each with its variable in the experiment's code. */
export const CLIENT_VARIABLES = { axios: 'axios', fetch: 'fetch', 'client-node': 'core' } as const

export type Client = keyof typeof CLIENT_VARIABLES

/** Code that the lab runs twice: without and with a session. */
export interface Experiment {
  readonly client: Client
  /** The body of an async function. */
  readonly code: string
  /** The timed controls. Each line has a time in seconds and a control route, such as `2 thaw`. */
  readonly meanwhile: string
  /** Faults by request number, in the format of `explore()`: `2 stale, 4 unavailable`. */
  readonly schedule: string
  /** Whether requests alternate between two API servers. */
  readonly hasReplicas: boolean
}

/** A predefined experiment. */
export interface Scenario {
  readonly title: string
  /** The description shown to the user. */
  readonly about: string
  readonly code: Readonly<Record<Client, string>>
  readonly meanwhile: string
  readonly schedule?: string
  readonly hasReplicas?: boolean
}

const STALLED = `0 freeze?resource=configmaps
2 thaw?resource=configmaps`

const WRITE_THEN_LIST: Scenario['code'] = {
  axios: `await axios.post(maps, { metadata: { name: 'settings' } })
const { data } = await axios.get(maps, { params: { resourceVersion: 0 } })
console.log('found', names(data))`,
  fetch: `await fetch(maps, json({ metadata: { name: 'settings' } }))
const response = await fetch(maps + '?resourceVersion=0')
console.log('found', names(await response.json()))`,
  'client-node': `await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'settings' } } })
const list = await core.listNamespacedConfigMap({ namespace, resourceVersion: '0' })
console.log('found', names(list))`,
}

export const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'timeout-then-retry': {
    title: 'A 504, then a retry',
    about:
      'The cache is frozen for five seconds. Without a session, the cached list is stale. With one, it gets a 504 after three seconds, and the retry includes the write.',
    code: WRITE_THEN_LIST,
    meanwhile: `0 freeze?resource=configmaps
5 thaw?resource=configmaps`,
  },
  'write-then-list': {
    title: 'Write, then list',
    about: 'The cache is frozen for two seconds. Without a session, a cached list misses the preceding write.',
    code: WRITE_THEN_LIST,
    meanwhile: STALLED,
  },
  'get-or-create': {
    title: 'Get or create',
    about:
      'The code creates a ConfigMap if a cached list lacks it, twice. Without a session, the second list is stale, so the second create fails with 409.',
    code: {
      axios: `for (const time of ['first', 'second']) {
  const { data } = await axios.get(maps, { params: { resourceVersion: 0 } })
  if (names(data).includes('settings')) console.log(time, 'time: already exists')
  else await axios.post(maps, { metadata: { name: 'settings' } })
}`,
      fetch: `for (const time of ['first', 'second']) {
  const list = await (await fetch(maps + '?resourceVersion=0')).json()
  if (names(list).includes('settings')) console.log(time, 'time: already exists')
  else {
    const { status } = await fetch(maps, json({ metadata: { name: 'settings' } }))
    if (status !== 201) throw new Error(\`\${time} time: \${status}\`)
  }
}`,
      'client-node': `for (const time of ['first', 'second']) {
  const list = await core.listNamespacedConfigMap({ namespace, resourceVersion: '0' })
  if (names(list).includes('settings')) console.log(time, 'time: already exists')
  else await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'settings' } } })
}`,
    },
    meanwhile: STALLED,
  },
  controller: {
    title: 'A duplicate pod',
    about:
      'A controller should create one pod, but the caches freeze for one second at its second request. Without a session, it creates two. explore() finds such schedules.',
    code: {
      axios: `const pod = { metadata: { generateName: 'web-' }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
async function reconcile() {
  const { data } = await axios.get(pods, { params: { resourceVersion: 0 } })
  if (names(data).length > 0) return console.log('pod exists')
  await axios.post(pods, pod)
  console.log('created a pod')
}
await reconcile()
await reconcile()`,
      fetch: `const pod = { metadata: { generateName: 'web-' }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
async function reconcile() {
  const list = await fetch(pods + '?resourceVersion=0')
  if (names(await list.json()).length > 0) return console.log('pod exists')
  await fetch(pods, json(pod))
  console.log('created a pod')
}
await reconcile()
await reconcile()`,
      'client-node': `const body = { metadata: { generateName: 'web-' }, spec: { containers: [{ name: 'web', image: 'nginx' }] } }
async function reconcile() {
  const list = await core.listNamespacedPod({ namespace, resourceVersion: '0' })
  if (names(list).length > 0) return console.log('pod exists')
  await core.createNamespacedPod({ namespace, body })
  console.log('created a pod')
}
await reconcile()
await reconcile()`,
    },
    meanwhile: '1 thaw',
    schedule: '2 stale',
  },
  replicas: {
    title: 'Two replicas',
    about:
      'Cached lists alternate between two API servers, and one lags. Without a session, the object appears and disappears.',
    code: {
      axios: `await axios.post(maps, { metadata: { name: 'settings' } })
for (let read = 1; read <= 4; read++) {
  const { data } = await axios.get(maps, { params: { resourceVersion: 0 } })
  console.log('read', read, names(data))
}`,
      fetch: `await fetch(maps, json({ metadata: { name: 'settings' } }))
for (let read = 1; read <= 4; read++) {
  const response = await fetch(maps + '?resourceVersion=0')
  console.log('read', read, names(await response.json()))
}`,
      'client-node': `await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'settings' } } })
for (let read = 1; read <= 4; read++) {
  const list = await core.listNamespacedConfigMap({ namespace, resourceVersion: '0' })
  console.log('read', read, names(list))
}`,
    },
    meanwhile: `0 replica lag?ms=1000
4 replica lag?ms=0`,
    hasReplicas: true,
  },
  herd: {
    title: 'Throttling (429)',
    about: 'Ten components request the same list while the server returns 429 for the next twelve lists.',
    code: {
      axios: `const lists = Array.from({ length: 10 }, () => axios.get(maps))
const results = await Promise.allSettled(lists)
console.log(results.filter(({ status }) => status === 'fulfilled').length, 'of 10 succeeded')`,
      fetch: `const lists = Array.from({ length: 10 }, () => fetch(maps))
const responses = await Promise.all(lists)
console.log(responses.filter(({ ok }) => ok).length, 'of 10 succeeded')`,
      'client-node': `const lists = Array.from({ length: 10 }, () => core.listNamespacedConfigMap({ namespace }))
const results = await Promise.allSettled(lists)
console.log(results.filter(({ status }) => status === 'fulfilled').length, 'of 10 succeeded')`,
    },
    meanwhile: `0 failNext?status=429&retryAfterSeconds=1&times=12&verb=list&resource=configmaps
6 clearFaults`,
  },
  restore: {
    title: 'A restored backup',
    about:
      'A restore discards a write. A read at its version times out. With a session, a plain read stays consistent, and returns the restored state.',
    code: {
      axios: `const { data: written } = await axios.post(maps, { metadata: { name: 'settings' } })
await until(2) // an earlier backup is restored
const params = atLeast(written) // empty with a session, which needs no version
const { status } = await axios.get(maps + '/settings', { params, validateStatus: null })
console.log('status', status)`,
      fetch: `const written = await (await fetch(maps, json({ metadata: { name: 'settings' } }))).json()
await until(2) // an earlier backup is restored
const params = new URLSearchParams(atLeast(written)) // empty with a session, which needs no version
const { status } = await fetch(maps + '/settings?' + params)
console.log('status', status)`,
      'client-node': `const written = await core.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'settings' } } })
await until(2) // an earlier backup is restored
const params = atLeast(written) // empty with a session, which needs no version
const list = await core.listNamespacedConfigMap({ namespace, ...params })
console.log('found', names(list))`,
    },
    meanwhile: `0 snapshot
2 restore`,
  },
}
