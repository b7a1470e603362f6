// Whole application set-ups, with and without a session. `transparency.test.ts` covers single options.
import { text } from 'node:stream/consumers'
import newest, { type AxiosError, type AxiosInstance, type AxiosStatic } from 'axios'
import axiosRetry from 'axios-retry'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  POD,
  PODS,
  type RecordingServer,
  type Reply,
  record,
  reply,
  startRecordingServer,
  throttled,
  instantSession,
} from '../../../test/support/stubs/recording-server.ts'
import { attachFreshRead } from './axios.ts'

const OLDEST = 'axios-1.7'
const { default: oldest } = (await import(OLDEST)) as { default: AxiosStatic }

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

interface Application {
  /** The cluster's path below `baseURL`. */
  readonly prefix?: string
  readonly replies?: Reply[]
  /** Runs before the session is attached. */
  setUp?(http: AxiosInstance, axios: AxiosStatic): void
  /** By default, the application gets one Pod. `attach` does nothing in the run without a session. */
  run?(http: AxiosInstance, attach: (instance: AxiosInstance) => void): Promise<unknown>
}

const GATEWAY = '/api/v1/proxy/prod/k8s'
const lost: Reply = (response) => response.destroy()
const dataOf = ({ data }: { data: unknown }) => data
const getPod = (http: AxiosInstance) => http.get(`${PODS}/a`).then(dataOf)

/** axios 1.0 cannot resend its own class of headers. */
const resendable = ({ config }: AxiosError) => ({ ...config!, headers: { ...config!.headers } })

function retry(http: AxiosInstance) {
  axiosRetry(http, { onRetry: (_, error, config) => void Object.assign(config, resendable(error)) })
}

function resendOn401(http: AxiosInstance, sender: AxiosInstance) {
  http.interceptors.response.use(null, (error: AxiosError) => {
    if (error.response?.status !== 401) throw error
    return sender(resendable(error))
  })
}

/** Adds interceptors whose effect shows how often they ran. */
function countRuns(http: AxiosInstance) {
  http.interceptors.request.use((config) => {
    config.headers.set('x-runs', `${config.headers.get('x-runs') ?? ''}+`)
    return config
  })
  http.interceptors.response.use((response) => ({ ...response, data: [response.data] }))
}

function withOwnCreate(http: AxiosInstance, inherit: (child: AxiosInstance) => void) {
  const { create } = http
  http.create = (config) => {
    const child = create(config)
    inherit(child)
    return child
  }
}

const applications: Record<string, Application> = {
  'a gateway whose prefix looks like an API path': {
    prefix: GATEWAY,
    run: (http) => http.get(GATEWAY + PODS).then(dataOf),
  },
  'concurrent reads of its own route': {
    replies: [1, 2, 3].map((id) => reply(200, { id })),
    run: async (http) =>
      new Set(await Promise.all([1, 2, 3].map(() => http.get('/api/v1/uploads/new-url').then(dataOf)))),
  },
  'axios-retry and a PUT to its own route': {
    replies: [reply(503)],
    setUp: retry,
    run: (http) => http.put('/api/v1/users/7', {}).then(dataOf),
  },
  'axios-retry and a DELETE of its own route': {
    replies: [lost],
    setUp: retry,
    run: (http) => http.delete('/api/v2/pods/7').then(dataOf),
  },
  'a resend with the global axios': {
    replies: [reply(401)],
    setUp: resendOn401,
    run: (http) => http.patch(`${PODS}/a`, {}).then(dataOf),
  },
  'a resend with another instance that has axios-retry': {
    replies: [reply(401), reply(503)],
    setUp(http, axios) {
      const other = axios.create()
      retry(other)
      resendOn401(http, other)
    },
    run: (http) => http.put(`${PODS}/a`, {}).then(dataOf),
  },
  'a single transformRequest that it calls again': {
    async run(http) {
      const { config } = await http.put(`${PODS}/a`, {}, { transformRequest: (data) => JSON.stringify(data) })
      return (config.transformRequest as (data: unknown) => string)({ a: 1 })
    },
  },
  'a set of pending configs': {
    replies: [reply(200, POD), reply(404), lost],
    async run(http) {
      const pending = new Set()
      const finish = ({ config }: { config: unknown }) => pending.delete(config)
      http.interceptors.request.use((config) => (pending.add(config), config))
      for (const _ of [1, 2, 3]) await http.post(PODS, {}).then(finish, finish)
      return pending.size
    },
  },
  'a create() that adds interceptors': {
    setUp(http) {
      countRuns(http)
      withOwnCreate(http, countRuns)
    },
  },
  'a create() that shares the managers': {
    setUp(http) {
      countRuns(http)
      withOwnCreate(http, (child) => Object.assign(child.interceptors, http.interceptors))
    },
  },
  'a create() that shares the interceptors object': {
    setUp(http) {
      countRuns(http)
      withOwnCreate(http, (child) => (child.interceptors = http.interceptors))
    },
  },
  "an attached child that has copied the session's interceptor": {
    setUp(http) {
      countRuns(http)
      withOwnCreate(http, (child) => (child.interceptors.request.handlers = [...http.interceptors.request.handlers!]))
    },
    run(http, attach) {
      const child = http.create()
      attach(child)
      return getPod(child)
    },
  },
  'cleared interceptors': {
    run(http, attach) {
      http.interceptors.request.clear()
      attach(http)
      return getPod(http)
    },
  },
  'a token in the default headers': { setUp: (http) => void (http.defaults.headers.common.Authorization = 'Bearer a') },
  'a default serializer that throws for plain objects': {
    setUp: (http) => void (http.defaults.paramsSerializer = { serialize: (params) => (params.sort(), String(params)) }),
  },
  'a replaced env': { setUp: (http) => void (http.defaults.env = { fetch }) },
  'a serializer for URLSearchParams': {
    run: (http) =>
      http
        .get(PODS, {
          params: new URLSearchParams('b=1&a=2'),
          paramsSerializer: { serialize: (params) => (params.sort(), String(params)) },
        })
        .then(dataOf),
  },
  'an interceptor that keeps only the last transform': {
    setUp: (http) =>
      void http.interceptors.request.use((config) => ({
        ...config,
        transformRequest: [config.transformRequest!].flat().slice(-1),
      })),
  },
  'an interceptor that replaces the default serializer': {
    setUp: (http, axios) =>
      void http.interceptors.request.use((config) => {
        const [builtIn] = [axios.defaults.transformRequest].flat()
        const transforms = [config.transformRequest!].flat()
        return { ...config, transformRequest: transforms.map((each) => (each === builtIn ? () => '{"own":1}' : each)) }
      }),
    run: (http) => http.post(PODS, {}).then(dataOf),
  },
  'a cycle in the config': {
    setUp: (http) => void http.interceptors.request.use((config) => Object.assign(config, { trace: { config } })),
  },
  "a stream's status and headers": {
    async run(http) {
      const { data } = await http.get(`${PODS}/a`, { responseType: 'stream' })
      return [data.statusCode, data.statusMessage, data.headers, await text(data)]
    },
  },
  "a network error's stack": {
    replies: [lost],
    async run(http) {
      const { stack } = await http.post(PODS, {}).catch((error) => error)
      return { start: stack.split('\n', 2), cause: /\nCaused by.*\n.*/.exec(stack)?.[0] }
    },
  },
}

describe.each([oldest, newest].map((axios) => [axios.VERSION, axios] as const))('with axios %s', (_version, axios) => {
  const create = () => axios.create({ baseURL: server.url, proxy: false })

  it.each(Object.entries(applications))('a session does not change an application with %s', async (_, application) => {
    const { prefix = '', replies = [], setUp, run = getPod } = application
    const start = async (http: AxiosInstance, attach: (instance: AxiosInstance) => void) => {
      setUp?.(http, axios)
      attach(http)
      await http.post(prefix + PODS, {})
      return record(server, replies, async () => ({ result: await run(http, attach) }))
    }
    const plain = await start(create(), () => {})
    expect(plain).toHaveProperty('outcome.result')
    // The session pins each of the application's reads, and sends no probe after its lost writes.
    const [http, session] = [create(), instantSession({ waitForServerMs: 0, plainReads: 'pin' })]
    expect(await start(http, (instance) => attachFreshRead(instance, session))).toEqual(plain)

    // Forget any lost write, which would make the list consistent.
    session.clear()
    await http.post(prefix + PODS, {})
    server.replies.push(throttled)
    await http.get(prefix + PODS)
    const pinned = `${prefix}${PODS}?resourceVersion=7&resourceVersionMatch=NotOlderThan`
    expect(server.requests.slice(1).map(({ url }) => url)).toEqual([pinned, pinned])
  })

  describe("an interceptor that runs after the session's", () => {
    const stub = async (config: unknown) => ({ config, status: 200, statusText: '', headers: {}, data: '{}' })
    function start(replace: (adapter: typeof stub) => unknown) {
      const warnings: string[] = []
      const [http, session] = [create(), instantSession({ warn: (message) => void warnings.push(message) })]
      const attach = () => attachFreshRead(http, session)
      const runsInOrder = axios === newest
      if (runsInOrder) http.defaults.transitional = { legacyInterceptorReqResOrdering: false }
      if (runsInOrder) attach()
      http.interceptors.request.use((config) => ({ ...config, adapter: replace(config.adapter as never) as never }))
      if (!runsInOrder) attach()
      return { http, session, warnings }
    }

    it.runIf(axios === newest).each([['fetch'], [['xhr', 'http']]])('warns once of the adapter %j', async (name) => {
      const { http, warnings } = start(() => name)
      await http.patch(`${PODS}/a`, {})
      await http.get(`${PODS}/a?resourceVersion=0`)
      expect(server.requests.at(-1)!.url).toBe(`${PODS}/a?resourceVersion=0`)
      expect(warnings).toEqual([expect.stringContaining('replaced config.adapter')])
    })

    it('causes one warning if its own adapter sends Kubernetes requests', async () => {
      const { http, warnings } = start(() => stub)
      await http.get('/login')
      await http.get(PODS, { freshRead: false })
      expect(warnings).toEqual([])
      await Promise.all([http.get(PODS), http.get(PODS)])
      expect(warnings).toEqual([expect.stringContaining('replaced config.adapter')])
    })

    it.runIf(axios === newest)("can list the session's adapter as a fallback", async () => {
      const { http, session, warnings } = start((inner) => ['xhr', inner])
      await getPod(http)
      expect(session.stats().sent).toBe(1)
      expect(warnings).toEqual([])
    })

    it("can wrap the session's adapter in a cache", async () => {
      let calls = 0
      const { http, session, warnings } = start((inner) => (config: unknown) => (calls++ ? stub : inner)(config))
      server.replies.push(throttled)
      await http.get(PODS)
      await http.get(PODS)
      expect(session.stats().sent).toBe(2)
      expect(warnings).toEqual([])
    })
  })

  describe('a resent config', () => {
    async function refusedPatch() {
      const [http, session] = [create(), instantSession()]
      const detach = attachFreshRead(http, session)
      server.replies.push(reply(401))
      return { http, session, detach, config: resendable(await http.patch(`${PODS}/a`, {}).catch((error) => error)) }
    }

    it('pins the next read, even if the global axios sends it', async () => {
      const { http, config } = await refusedPatch()
      await axios(config)
      await http.get(`${PODS}/a`, { params: { resourceVersion: 0 } })
      expect(server.requests.at(-1)!.url).toBe(`${PODS}/a?resourceVersion=7`)
    })

    it("belongs only to an attached instance's own session", async () => {
      const { session, config } = await refusedPatch()
      const [other, otherSession] = [create(), instantSession()]
      attachFreshRead(other, otherSession)
      await other(config)
      expect(otherSession.stats().sent).toBe(1)
      expect(session.stats().sent).toBe(1)
    })

    it("is left to an instance that replaces its adapter, as an older release's attachFreshRead does", async () => {
      const { session, config } = await refusedPatch()
      const other = create()
      other.interceptors.request.use((resent) => ({
        ...resent,
        adapter: (final) => axios({ ...final, adapter: resent.adapter!, transformRequest: [] }),
      }))
      expect((await other(config)).status).toBe(200)
      expect(session.stats().sent).toBe(1)
    })

    it('stays in its session with the custom adapter that first sent it', async () => {
      const [http, session] = [create(), instantSession()]
      http.defaults.adapter = async (config) => ({ config, status: 200, statusText: '', headers: {}, data: '{}' })
      attachFreshRead(http, session)
      await axios((await http.patch(`${PODS}/a`, {})).config)
      expect(session.stats().sent).toBe(2)
    })

    it('bypasses a detached session', async () => {
      const { session, config, detach } = await refusedPatch()
      detach()
      await axios(config)
      expect(session.stats().sent).toBe(1)
    })

    it('does not collect transforms', async () => {
      const { http, config } = await refusedPatch()
      expect((await axios(config)).config.transformRequest).toHaveLength(2)
      expect(http.defaults.transformRequest).toHaveLength(1)
    })

    it('can have a longer body', async () => {
      const { config } = await refusedPatch()
      await axios({ ...config, data: '{"spec":{}}' })
      expect(server.requests.at(-1)!.body).toBe('{"spec":{}}')
    })
  })

  it.each([
    ['post', PODS, {}],
    ['post', '/api/v1/users', {}],
    ['patch', '/api/v1/users/7', {}],
    ['put', '/api/v1/users/7', { idempotent: false }],
  ])('axios-retry does not repeat a lost %s %s with %j, even from create()', async (method, url, freshRead) => {
    const http = create()
    retry(http)
    withOwnCreate(http, retry)
    attachFreshRead(http, instantSession())
    server.replies.push(lost)
    await expect(http.request({ method, url, freshRead })).rejects.toMatchObject({ code: 'ECONNRESET' })
    expect(server.requests).toHaveLength(1)
  })

  it('an old detach() ejects nothing after clear()', async () => {
    const [http, session] = [create(), instantSession()]
    const detach = attachFreshRead(http, instantSession())
    http.interceptors.request.clear()
    attachFreshRead(http, session)
    detach()
    await getPod(http)
    expect(session.stats().sent).toBe(1)
    expect(() => attachFreshRead(http, session)).toThrow('already attached')
  })

  it('detach() works if the application wraps each interceptor', async () => {
    const [http, session] = [create(), instantSession()]
    const use = http.interceptors.request.use.bind(http.interceptors.request)
    http.interceptors.request.use = (interceptor) => use((config) => interceptor!(config))
    attachFreshRead(http, session)()
    await getPod(http)
    expect(session.stats().sent).toBe(0)
  })

  it('a third argument throws, and says where options belong', () => {
    const attach = () => Reflect.apply(attachFreshRead, undefined, [create(), instantSession(), { timeoutMs: 5000 }])
    expect(attach).toThrow('new FreshReadSession({ timeoutMs')
  })
})

it('gives each attempt its own params', async () => {
  const http = newest.create({
    baseURL: server.url,
    adapter(config) {
      config.params.signature += '+'
      return newest.getAdapter('http')(config)
    },
  })
  attachFreshRead(http, instantSession())
  server.replies.push(throttled)
  await http.get(PODS, { params: { signature: '' } })
  expect(server.requests[1]).toEqual(server.requests[0])
})

it('detaches after the application has wrapped its interceptors', async () => {
  const http = newest.create({ baseURL: server.url })
  const session = instantSession()
  const detach = attachFreshRead(http, session)
  for (const handler of http.interceptors.request.handlers!) handler.fulfilled = handler.fulfilled.bind(null)
  detach()
  await getPod(http)
  expect(session.stats().sent).toBe(0)
})

it('rejoins through a single transformRequest, once for each resend', async () => {
  const http = newest.create({ baseURL: server.url, transformRequest: (data) => `${data}+` })
  const session = instantSession()
  attachFreshRead(http, session)
  const { config } = await http((await newest((await http.put(`${PODS}/a`, '')).config)).config)
  expect(config.data).toBe('+++')
  expect(session.stats().sent).toBe(3)
})
