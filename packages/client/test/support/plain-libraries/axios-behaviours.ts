import { once } from 'node:events'
import { PassThrough, Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import axios, { type AxiosProgressEvent, type AxiosRequestConfig, type AxiosResponse, isCancel } from 'axios'
import {
  type Behaviours,
  type Handler,
  JSON_TYPE,
  type Observation,
  POD,
  PODS,
  POD_LIST,
  type Scene,
  closed,
  errorOf,
  reply,
  sent,
} from './scene.ts'

const OBJECT = `${PODS}/a`
const WATCH = `${PODS}?watch=1`
const EVENT = `${JSON.stringify({ type: 'ADDED', object: POD })}\n`
const gzipped = reply(200, gzipSync(JSON.stringify(POD_LIST)), { 'content-encoding': 'gzip' })
const redirect = (status: number, location: string) => reply(status, '', { location })

async function contentOf(data: unknown): Promise<Observation> {
  if (data instanceof Readable) return { dataClass: 'Readable', data: await text(data) }
  const dataClass = Object(data).constructor.name
  if (/^(Blob|ReadableStream|ArrayBuffer|Buffer)$/.test(dataClass))
    return { dataClass, data: await new Response(data as BodyInit).text(), dataType: Object(data).type }
  return { dataClass, data }
}

async function responseOf({ status, statusText, headers, data, config }: AxiosResponse): Promise<Observation> {
  const shown = ['content-type', 'content-encoding', 'location', 'set-cookie', 'warning'].map((name) => headers[name])
  // Node's fetch has HTTP/2, and so no reason phrase.
  const reason = config.adapter === 'fetch' ? undefined : statusText
  return { status, reason, headers: shown, configUrl: config.url, ...(await contentOf(data)) }
}

function outcomeOf(call: Promise<AxiosResponse>): Promise<Observation> {
  return call.then(responseOf, async (error) => ({
    ...errorOf(error),
    isCancel: isCancel(error),
    errorStatus: error.status,
    hasRequest: !!error.request,
    errorUrl: error.config?.url,
    ...(error.response && (await responseOf(error.response))),
  }))
}

const request =
  (config: AxiosRequestConfig | (() => AxiosRequestConfig), ...handlers: Handler[]): Behaviours[string] =>
  async ({ http, serve, received }) => {
    serve(...handlers)
    const outcome = await outcomeOf(
      http.request({ url: OBJECT, ...(typeof config === 'function' ? config() : config) }),
    )
    return { ...outcome, requests: received.map(sent) }
  }

const upload = (data: () => unknown, config: AxiosRequestConfig = {}) =>
  request(() => ({ method: 'put', data: data(), ...config }))

function form(): FormData {
  const data = new FormData()
  data.append('a', 'é')
  return data
}

/** Starts a request whose response stops after `start`, and ends it with `end`. */
const interrupted =
  (start: string | undefined, end: (scene: Scene, cancel: Cancellers) => void, config: AxiosRequestConfig = {}) =>
  async (scene: Scene): Promise<Observation> => {
    const cancel = cancellers()
    const held = start === undefined ? new Promise((resolve) => scene.serve(resolve)) : scene.hold(start)
    const outcome = outcomeOf(scene.http.request({ url: OBJECT, ...cancel.config, ...config }))
    await held
    end(scene, cancel)
    return outcome
  }

type Cancellers = ReturnType<typeof cancellers>

function cancellers() {
  const controller = new AbortController()
  const source = axios.CancelToken.source()
  return { controller, source, config: { signal: controller.signal, cancelToken: source.token } }
}

type Ending = (parts: Cancellers & { scene: Scene; data: Readable; request: Readable; finish(): void }) => void

const ENDINGS: Record<string, Ending> = {
  'the server ends it': ({ finish }) => finish(),
  'the connection breaks': ({ scene }) => scene.drop(),
  'its signal aborts': ({ controller }) => controller.abort(),
  'its signal aborts with a reason': ({ controller }) => controller.abort(new Error('enough')),
  'its cancelToken cancels': ({ source }) => source.cancel('enough'),
  'the program destroys its request': ({ request: made }) => made.destroy(),
  'the program destroys it': ({ data }) => data.destroy(),
  'the program destroys it with an error': ({ data }) => data.destroy(new Error('enough')),
}

/** Each consumer calls `end` after the first event, and describes what follows. */
const CONSUMERS: Record<string, (data: Readable, end: () => void) => Promise<Observation>> = {
  'piped without a listener': async (data, end) => {
    const sink = data.pipe(new PassThrough())
    const first = String(await once(sink, 'data'))
    end()
    await new Promise((resolve) => data.on('close', resolve))
    return { first, hasEnded: sink.writableEnded }
  },
  'with an error listener': async (data, end) => {
    const errors: Observation[] = []
    data.on('error', (error) => errors.push({ ...errorOf(error), isCancel: isCancel(error) }))
    data.once('data', end)
    await new Promise((resolve) => data.on('close', resolve))
    return { error: errors[0], hasEnded: data.readableEnded }
  },
  iterated: async (data, end) => {
    try {
      for await (const chunk of data) if (Buffer.isBuffer(chunk)) end()
      return { hasEnded: true }
    } catch (error) {
      return { ...errorOf(error), isCancel: isCancel(error) }
    }
  },
}

const streamEndings = [WATCH, `${OBJECT}/log?follow=true`].flatMap((url) =>
  Object.entries(ENDINGS).flatMap(([ending, end]) =>
    Object.entries(CONSUMERS).map(([consumer, consume]): [string, Behaviours[string]] => [
      `${url === WATCH ? 'a watch' : 'a log'}, ${consumer}, when ${ending}`,
      async (scene) => {
        const cancel = cancellers()
        const held = scene.hold(EVENT, url === WATCH ? JSON_TYPE : { 'content-type': 'text/plain' })
        const { data, request: made } = await scene.http.get(url, { responseType: 'stream', ...cancel.config })
        const response = await held
        const result = await consume(data, () =>
          end({ ...cancel, scene, data, request: made, finish: () => response.end() }),
        )
        return { ...result, isClosed: await closed(response) }
      },
    ]),
  ),
)

/** Describes the last event, because axios drops events that follow each other closely. */
const progress =
  (name: 'onUploadProgress' | 'onDownloadProgress', config: AxiosRequestConfig): Behaviours[string] =>
  async ({ http }) => {
    const last = Promise.withResolvers<AxiosProgressEvent>()
    const listener = (event: AxiosProgressEvent) => event.loaded === event.total && last.resolve(event)
    await contentOf((await http.request({ url: OBJECT, ...config, [name]: listener })).data)
    const { rate: _rate, estimated: _estimated, ...event } = await last.promise
    return { ...event, keys: Object.keys(await last.promise).toSorted() }
  }

export const AXIOS: Behaviours = {
  ...Object.fromEntries(
    ([undefined, 'json', 'text', 'arraybuffer', 'blob', 'stream'] as const).flatMap((responseType) => {
      const config = { ...(responseType && { responseType }) }
      const as = `as ${responseType ?? 'the default'}`
      return [
        [`an object ${as}`, request(config)],
        [`a list ${as}`, request({ ...config, url: PODS })],
        [`a compressed list ${as}`, request({ ...config, url: PODS }, gzipped)],
        [
          `a log ${as}`,
          request({ ...config, url: `${OBJECT}/log` }, reply(200, 'é\n', { 'content-type': 'text/plain' })),
        ],
        [`a 404 ${as}`, request(config, reply(404))],
        [`a 204 ${as}`, request(config, reply(204, ''))],
        [`a HEAD ${as}`, request({ ...config, method: 'head' })],
        [`an object ${as} with the fetch adapter`, request({ ...config, adapter: 'fetch' })],
      ]
    }),
  ),
  'a byte order mark': request({}, reply(200, `\uFEFF${JSON.stringify(POD)}`)),
  'a list that ends halfway': request({ url: PODS }, reply(200, '{"kind"')),
  'invalid JSON': request({}, reply(200, 'nothing', { 'content-type': 'text/plain' })),
  'invalid JSON that must parse': request(
    { responseType: 'json', transitional: { silentJSONParsing: false } },
    reply(200, 'nothing', { 'content-type': 'text/plain' }),
  ),
  'repeated headers': request(
    {},
    reply(200, POD, { 'set-cookie': ['a=1', 'b=2'], warning: ['199 - "a"', '199 - "b"'] }),
  ),
  'a 500': request({}, reply(500)),
  'validateStatus that refuses': request({ validateStatus: () => false }),
  'no validateStatus': request({ validateStatus: null }, reply(404)),
  'params and headers': request({ params: { a: [1, 2], b: 'x y' }, headers: { 'X-Own': ' é\n' } }),
  'credentials of its own': request({ auth: { username: 'a', password: 'b' } }),
  'the request of a response': async ({ http, serve }) => {
    serve(redirect(302, `${PODS}/b?c=1`))
    const { request: last } = await http.get(OBJECT)
    const { method, path, host, protocol } = (await http.get(OBJECT, { params: { a: 1 } })).request
    return { finalUrl: last.res.responseUrl, method, path, host, protocol }
  },
  'the user agent': async ({ http, received }) => {
    await http.get(OBJECT)
    await http.get(OBJECT, { headers: { 'User-Agent': 'mine' } })
    // The server names a field manager after the part before the slash.
    return { agents: received.map(({ headers }) => headers['user-agent']!.split('/')[0]) }
  },

  'an upload of an object': upload(() => POD),
  'an upload of a string': upload(() => 'é'),
  'an upload of an empty string': upload(() => ''),
  'an upload of nothing': upload(() => undefined),
  'an upload of null': upload(() => null, { headers: JSON_TYPE }),
  'an upload of a Buffer': upload(() => Buffer.from('-é-').subarray(1, 3)),
  'an upload of an ArrayBuffer': upload(() => new TextEncoder().encode('é').buffer),
  'an upload of a Blob': upload(() => new Blob(['é'], { type: 'application/yaml' })),
  'an upload of a Blob without a type': upload(() => new Blob(['é'])),
  'an upload of URLSearchParams': upload(() => new URLSearchParams({ a: 'é' })),
  'an upload of a FormData': upload(form),
  'an upload of postForm': ({ http, received }) => http.postForm(PODS, { a: 'é' }).then(() => sent(received[0]!)),
  'an upload of a stream of bytes': upload(() => Readable.from([Buffer.from('a'), Buffer.from('é')])),
  'an upload of a stream of strings': upload(() => Readable.from(['a', 'é'])),
  'an upload of a stream that fails': upload(
    () =>
      new Readable({
        read: function () {
          this.destroy(Object.assign(new Error('disk'), { code: 'EIO' }))
        },
      }),
  ),
  'an upload of a stream that is destroyed': upload(
    () =>
      new Readable({
        read: function () {
          this.destroy()
        },
      }),
  ),
  'an upload of a number that no transform has converted': upload(() => 1, { transformRequest: [] }),
  'a DELETE with a body': request({ method: 'delete', data: { dryRun: [] } }),

  'maxBodyLength that fits': upload(() => 'é', { maxBodyLength: 2 }),
  'maxBodyLength for a string': upload(() => 'é', { maxBodyLength: 1 }),
  'maxBodyLength for a stream': upload(() => Readable.from(['é']), { maxBodyLength: 1 }),
  'maxContentLength that fits': request({ maxContentLength: 2 }, reply(200, '{}')),
  'maxContentLength for an object': request({ maxContentLength: 5 }),
  'maxContentLength after decompression': request(
    { url: PODS, maxContentLength: JSON.stringify(POD_LIST).length - 1 },
    gzipped,
  ),
  'maxContentLength for a stream': async ({ http, hold }) => {
    const held = hold(EVENT)
    const { data } = await http.get(WATCH, { responseType: 'stream', maxContentLength: 5 })
    return { ...errorOf(await text(data).catch((error) => error)), isClosed: await closed(await held) }
  },
  'the progress of an upload': progress('onUploadProgress', { method: 'put', data: 'é' }),
  'the progress of a download': progress('onDownloadProgress', {}),
  'the progress of a stream': progress('onDownloadProgress', { url: `${OBJECT}/log`, responseType: 'stream' }),

  "a read's redirect": request({}, redirect(302, `${PODS}/b`)),
  "a write's redirect": request({ method: 'put', data: POD }, redirect(307, `${PODS}/b`)),
  "a proxied application's redirect": request({ url: `${OBJECT}/proxy/a` }, redirect(302, 'b')),
  "a proxied application's redirect out of its proxy": request({ url: `${OBJECT}/proxy/a` }, redirect(302, '../../b')),
  'maxRedirects: 0': request({ maxRedirects: 0 }, redirect(302, `${PODS}/b`)),
  'maxRedirects: 1': request({ maxRedirects: 1 }, redirect(302, `${PODS}/b`), redirect(302, `${PODS}/c`)),

  'a refused connection': ({ http, stop }) => (stop(), outcomeOf(http.get(OBJECT))),
  'a connection that breaks before the response': interrupted(undefined, ({ drop }) => drop()),
  'a connection that breaks in the body': interrupted('{"kind"', ({ drop }) => drop()),
  'a signal that has aborted': request({ signal: AbortSignal.abort() }),
  ...Object.fromEntries(
    [undefined, '{"kind"'].flatMap((start) => {
      const when = start ? 'in the body' : 'before the response'
      return [
        [`an abort ${when}`, interrupted(start, (_, { controller }) => controller.abort(new Error('enough')))],
        [`a cancelToken ${when}`, interrupted(start, (_, { source }) => source.cancel('enough'))],
      ]
    }),
  ),
  ...Object.fromEntries(
    Object.entries({
      'a timeout': {},
      'a timeout with a message': { timeoutErrorMessage: 'too slow' },
      'a timeout with clarifyTimeoutError': { transitional: { clarifyTimeoutError: true } },
    }).map(([name, config]) => [
      name,
      ({ http, serve }: Scene) => (serve(() => {}), outcomeOf(http.get(OBJECT, { timeout: 20, ...config }))),
    ]),
  ),
  'a timeout in the body': ({ http, hold }) => (void hold('{"kind"'), outcomeOf(http.get(OBJECT, { timeout: 100 }))),

  ...Object.fromEntries(streamEndings),
  'a stream that nobody reads, when its signal aborts': async ({ http, hold }) => {
    const controller = new AbortController()
    const held = hold(EVENT)
    const { data } = await http.get(WATCH, { responseType: 'stream', signal: controller.signal })
    controller.abort()
    await new Promise((resolve) => data.on('close', resolve))
    return { isClosed: await closed(await held) }
  },
  'a timeout in a quiet stream': async ({ http, hold }) => {
    // A busy machine can use up the timeout before the headers arrive.
    const open = (): Promise<AxiosResponse> => (
      void hold(EVENT),
      http.get(WATCH, { responseType: 'stream', timeout: 100 }).catch(open)
    )
    const { data } = await open()
    return Promise.race([once(data, 'error').then(([error]) => errorOf(error)), setTimeout(500, { isOpen: true })])
  },
  'the fields of a stream': async ({ http, hold }) => {
    void hold(EVENT)
    const { statusCode, statusMessage, headers, complete } = (await http.get(WATCH, { responseType: 'stream' })).data
    return { statusCode, statusMessage, type: headers['content-type'], complete }
  },

  ...Object.fromEntries(
    (['json', 'arraybuffer', 'stream'] as const).map((responseType) => [
      `identical lists at once, as ${responseType}`,
      async ({ http }: Scene) => {
        const [first, second] = await Promise.all([1, 2].map(() => http.get(PODS, { responseType })))
        const isShared = first!.data === second!.data || first!.headers === second!.headers
        return { isShared, first: await responseOf(first!), second: await responseOf(second!) }
      },
    ]),
  ),
  'identical lists at once, of which one aborts': async ({ http }) => {
    const controller = new AbortController()
    const calls = [http.get(PODS, { signal: controller.signal }), http.get(PODS)].map(outcomeOf)
    controller.abort()
    const [first, second] = await Promise.all(calls)
    return { isCancel: first!.isCancel, second }
  },
}
