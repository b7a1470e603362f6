import { Readable } from 'node:stream'
import { gzipSync } from 'node:zlib'
import { type Options, isHTTPError, isNetworkError } from 'ky'
import pRetry from 'p-retry'
import {
  type Behaviours,
  type Handler,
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
const LOG = `${OBJECT}/log`
const EVENT = `${JSON.stringify({ type: 'ADDED', object: POD })}\n`
const PATHS = { 'an object': OBJECT, 'a list': PODS, 'a log': LOG, 'the version': '/version' }
const redirect = (status: number, location: string) => reply(status, '', { location })

function headOf({ status, statusText, ok, url, redirected, type, headers, body }: Response): Observation {
  const shown = ['content-type', 'content-encoding', 'location', 'warning'].map((name) => headers.get(name))
  return { status, statusText, ok, url, redirected, type, shown, cookies: headers.getSetCookie(), hasBody: !!body }
}

function failureOf(error: unknown): Observation {
  return { ...errorOf(error), hasCause: !!Object(error).cause }
}

async function outcomeOf(call: Promise<Response>): Promise<Observation> {
  try {
    const response = await call
    return { ...headOf(response), text: await response.text() }
  } catch (error) {
    return failureOf(error)
  }
}

const request =
  (path: string, init: () => RequestInit, ...handlers: Handler[]): Behaviours[string] =>
  async ({ fetch, url, serve, received }) => {
    serve(...handlers)
    return { ...(await outcomeOf(fetch(url + path, init()))), requests: received.map(sent) }
  }

const get = (path: string, ...handlers: Handler[]) => request(path, () => ({}), ...handlers)

function form(): FormData {
  const data = new FormData()
  data.append('a', 'é')
  return data
}

const BODIES: Record<string, () => unknown> = {
  'a string': () => 'é',
  'an empty string': () => '',
  'a view of bytes': () => Buffer.from('-é-').subarray(1, 3),
  'a DataView': () => new DataView(new TextEncoder().encode('-é-').buffer, 1, 2),
  'an ArrayBuffer': () => new TextEncoder().encode('é').buffer,
  'a Blob': () => new Blob(['é']),
  URLSearchParams: () => new URLSearchParams({ a: 'é' }),
  'a web stream': () => new Blob(['é']).stream(),
  'a Node stream': () => Readable.from([Buffer.from('é')]),
}

const put = (body: unknown, headers: HeadersInit = { 'content-type': 'application/yaml' }) =>
  ({ method: 'PUT', body, headers, duplex: 'half' }) as RequestInit

const READERS: Record<string, (response: Response) => Promise<unknown>> = {
  json: (response) => response.json(),
  bytes: async (response) => [...(await response.bytes())],
  arrayBuffer: async (response) => [...new Uint8Array(await response.arrayBuffer())],
  blob: async (response) => (await response.blob()).type,
  'a BYOB reader': async (response) => {
    const { value } = await response.body!.getReader({ mode: 'byob' }).read(new Uint8Array(4))
    return [...value!]
  },
  'a clone': async (response) => {
    const clone = response.clone().clone()
    return [headOf(clone), await clone.text(), await response.text(), response.bodyUsed]
  },
}

type Ending = (parts: {
  scene: Scene
  controller: AbortController
  reader: ReadableStreamDefaultReader
  finish(): void
}) => unknown

const ENDINGS: Record<string, Ending> = {
  'the server ends it': ({ finish }) => finish(),
  'the connection breaks': ({ scene }) => scene.drop(),
  'its signal aborts': ({ controller }) => controller.abort(),
  'its signal aborts with a reason': ({ controller }) => controller.abort(new RangeError('enough')),
  'the program cancels it': ({ reader }) => reader.cancel(),
}

/** Starts a request whose response stops after `start`, and ends it with `end`. */
const interrupted =
  (path: string, start: string | undefined, end: (scene: Scene, controller: AbortController) => void) =>
  async (scene: Scene): Promise<Observation> => {
    const controller = new AbortController()
    const held = start === undefined ? new Promise((resolve) => scene.serve(resolve)) : scene.hold(start)
    const outcome = outcomeOf(scene.fetch(scene.url + path, { signal: controller.signal }))
    await held
    end(scene, controller)
    return outcome
  }

function each<T>(
  cases: Record<string, T>,
  create: (name: string, value: T) => [string, Behaviours[string]][],
): Behaviours {
  return Object.fromEntries(Object.entries(cases).flatMap(([name, value]) => create(name, value)))
}

export const FETCH: Behaviours = {
  ...each(PATHS, (name, path) => [
    [name, get(path)],
    [`${name} with a fragment`, get(`${path}#a`)],
    [`${name}, compressed`, get(path, reply(200, gzipSync(JSON.stringify(POD_LIST)), { 'content-encoding': 'gzip' }))],
    [`a HEAD of ${name}`, request(path, () => ({ method: 'HEAD' }))],
    ...[204, 304].map((status): [string, Behaviours[string]] => [
      `a ${status} for ${name}`,
      get(path, reply(status, '')),
    ]),
    [`a 404 for ${name}`, get(path, reply(404))],
    [`a redirect of ${name}`, get(path, redirect(302, `${PODS}/b?c=1`))],
    ...Object.entries(READERS).map(([reader, read]): [string, Behaviours[string]] => [
      `${name} through ${reader}`,
      async ({ fetch, url }) => ({ value: await read(await fetch(url + path)) }),
    ]),
    [
      `${name}, twice at once`,
      async ({ fetch, url }) => ({ both: await Promise.all([1, 2].map(() => outcomeOf(fetch(url + path)))) }),
    ],
    [`a connection that breaks before ${name}`, interrupted(path, undefined, ({ drop }) => drop())],
    [`a connection that breaks in ${name}`, interrupted(path, '{"kind"', ({ drop }) => drop())],
    [`an abort before ${name}`, interrupted(path, undefined, (_, controller) => controller.abort())],
    [
      `an abort in ${name}`,
      interrupted(path, '{"kind"', (_, controller) => controller.abort(new RangeError('enough'))),
    ],
  ]),
  'repeated headers': get(
    OBJECT,
    reply(200, POD, { 'set-cookie': ['a=1', 'b=2'], warning: ['199 - "a"', '199 - "b"'] }),
  ),
  'a clone after a redirect': async ({ fetch, url, serve }) => {
    serve(redirect(302, `${PODS}/b`))
    return headOf((await fetch(url + OBJECT)).clone())
  },
  'a URL object, and headers as pairs': async ({ fetch, url, received }) => {
    const headers = [
      ['X-Own', 'a'],
      ['x-own', 'b'],
    ] as HeadersInit
    return { ...(await outcomeOf(fetch(new URL(url + OBJECT), { headers }))), requests: received.map(sent) }
  },

  ...each(BODIES, (name, body) => [
    [`an upload of ${name}`, request(OBJECT, () => put(body()))],
    [
      `a Request with ${name}`,
      async ({ fetch, url, received }) => {
        const outcome = await outcomeOf(fetch(new Request(url + OBJECT, put(body()))))
        return { ...outcome, requests: received.map(sent) }
      },
    ],
  ]),
  'an upload of a FormData': request(OBJECT, () => put(form(), {})),
  'an upload of a Blob with a type': request(OBJECT, () => put(new Blob(['é'], { type: 'application/yaml' }), {})),
  'an upload of a string without a type': request(OBJECT, () => put('{}', {})),
  'an upload of a stream that fails': async ({ fetch, url }) =>
    outcomeOf(fetch(url + OBJECT, put(new ReadableStream({ pull: (body) => body.error(new Error('disk')) })))),
  'a GET with a body': async ({ fetch, url }) => ({
    class: (await outcomeOf(fetch(url + OBJECT, { ...put('a'), method: 'GET' }))).class,
  }),
  'a Request that has been used': async ({ fetch, url }) => {
    const used = new Request(url + OBJECT, put('a'))
    await used.text()
    return { class: (await outcomeOf(fetch(used))).class }
  },
  'credentials of its own': request(OBJECT, () => ({ headers: { authorization: 'Bearer b' } })),
  'an invalid header': request(OBJECT, () => ({ headers: { 'x-own': 'a\nb' } })),

  'redirect: "manual"': request(OBJECT, () => ({ redirect: 'manual' }), redirect(302, `${PODS}/b`)),
  'redirect: "error"': request(OBJECT, () => ({ redirect: 'error' }), redirect(302, `${PODS}/b`)),
  'an endless redirect': get(OBJECT, ...Array.from({ length: 30 }, () => redirect(302, OBJECT))),
  "a write's redirect": request(OBJECT, () => put('a'), redirect(307, `${PODS}/b`)),
  "a proxied application's redirect": get(`${OBJECT}/proxy/a`, redirect(302, 'b')),
  "a proxied application's redirect out of its proxy": get(`${OBJECT}/proxy/a`, redirect(302, '../../b')),

  'a refused connection': async ({ fetch, url, stop }) => {
    stop()
    const error = await fetch(url + OBJECT).catch((thrown) => thrown)
    return { ...errorOf(error), causeCode: error.cause.code }
  },
  'a signal that has aborted': request(OBJECT, () => ({ signal: AbortSignal.abort() })),
  'AbortSignal.timeout': ({ fetch, url, serve }) => {
    serve(() => {})
    return outcomeOf(fetch(url + OBJECT, { signal: AbortSignal.timeout(20) }))
  },
  ...each({ 'a watch': WATCH, 'a log': `${LOG}?follow=true` }, (name, path) =>
    Object.entries(ENDINGS).map(([ending, end]) => [
      `${name}, when ${ending}`,
      async (scene) => {
        const controller = new AbortController()
        const held = scene.hold(EVENT)
        const reader = (await scene.fetch(scene.url + path, { signal: controller.signal })).body!.getReader()
        const response = await held
        const first = new TextDecoder().decode((await reader.read()).value)
        const next = reader.read().then(({ done }) => ({ done }), failureOf)
        await end({ scene, controller, reader, finish: () => response.end() })
        return { first, ...(await next), isClosed: await closed(response) }
      },
    ]),
  ),
  'a watch that nobody reads, when its signal aborts': async ({ fetch, url, hold }) => {
    const controller = new AbortController()
    const held = hold(EVENT)
    const response = await fetch(url + WATCH, { signal: controller.signal })
    controller.abort()
    return { isClosed: await closed(await held), ...errorOf(await response.text().catch((error) => error)) }
  },
  'an object that is read after its signal has aborted': async ({ fetch, url }) => {
    const controller = new AbortController()
    const response = await fetch(url + OBJECT, { signal: controller.signal })
    controller.abort()
    return {
      result: await response.json().then(
        ({ kind }) => kind,
        ({ name }) => name,
      ),
    }
  },
  ...each({ 'a list': PODS, 'a log': LOG }, (name, path) => [
    [
      `p-retry, when ${name} breaks`,
      async ({ fetch, url, hold, drop }) => {
        void hold('{"kind"').then(drop)
        let attempts = 0
        const read = async () => (attempts++, (await fetch(url + path)).json())
        return { value: await pRetry(read, { minTimeout: 0 }).catch(errorOf), attempts }
      },
    ],
  ]),
}

function kyFailureOf(error: unknown): Observation {
  return { ...errorOf(error), isNetworkError: isNetworkError(error), data: isHTTPError(error) ? error.data : undefined }
}

const kyRequest =
  (path: string, options: Options, ...handlers: Handler[]): Behaviours[string] =>
  async ({ ky, serve, received }) => {
    serve(...handlers)
    const value = await ky(path, options).json().catch(kyFailureOf)
    return { value, requests: received.map(sent) }
  }

export const KY: Behaviours = {
  ...each(PATHS, (name, path) => [
    [name, kyRequest(path, {})],
    [`a 404 for ${name}`, kyRequest(path, {}, reply(404))],
    [`${name}, twice at once`, async ({ ky }) => ({ both: await Promise.all([1, 2].map(() => ky(path).json())) })],
    [
      `a connection that breaks in ${name}`,
      ({ ky, hold, drop }) => (void hold('{"kind"').then(drop), ky(path).json<Observation>().catch(kyFailureOf)),
    ],
  ]),
  'a write of JSON': kyRequest(PODS, { method: 'post', json: POD, searchParams: { a: 'é' } }),
  'a write of a form': ({ ky, received }) => ky.put(OBJECT, { body: form() }).then(() => sent(received[0]!)),
  'its own retry of a write': kyRequest(
    OBJECT,
    { method: 'put', json: POD, retry: { limit: 1, delay: () => 0 } },
    reply(500),
  ),
  'a hook after a redirect': async ({ ky, serve }) => {
    serve(redirect(302, `${PODS}/b`))
    let seen: Observation = {}
    await ky(OBJECT, { hooks: { afterResponse: [({ response }) => void (seen = headOf(response))] } })
    return seen
  },
  'the progress of a download': async ({ ky }) => {
    let last: Observation = {}
    const response = await ky(PODS, { onDownloadProgress: (progress) => (last = { ...progress }) })
    return { text: await response.text(), ...last }
  },
  'the progress of an upload': async ({ ky, received }) => {
    let last: Observation = {}
    await ky.put(OBJECT, { json: POD, onUploadProgress: (progress) => (last = { ...progress }) })
    return { ...sent(received[0]!), ...last }
  },
  'a refused connection': ({ ky, stop }) => (stop(), ky(OBJECT).json<Observation>().catch(kyFailureOf)),
  'a timeout': ({ ky, serve }) => (serve(() => {}), ky(OBJECT, { timeout: 20 }).json<Observation>().catch(kyFailureOf)),
  'an abort': ({ ky, serve }) => {
    const controller = new AbortController()
    serve(() => controller.abort())
    return ky(OBJECT, { signal: controller.signal }).json<Observation>().catch(kyFailureOf)
  },
}
