import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { Agent, type RequestOptions, request } from 'node:https'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import type { TLSSocket } from 'node:tls'
import { getHeapStatistics } from 'node:v8'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { z } from 'zod'
import { makeCertificate } from '../../../mock-server/src/hosts/node/certificate.ts'
import { forbid, operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { type Replica, withOptions } from '../../test/support/operator-replica.ts'
import { admissionReview } from '../../test/support/reviews.ts'
import { type AdmissionContext, admissionWebhook, defineResource } from '../extension.ts'
import type { Logger } from '../index.ts'
import { type OperatorOptions, runOperator } from '../node.ts'

const [first, second] = [await makeCertificate(['127.0.0.1']), await makeCertificate(['127.0.0.1'])]
const fingerprintOf = ({ cert }: typeof first) => new X509Certificate(cert).fingerprint256
const PATH = '/validate.pods.v1.core'
const REVIEW = JSON.stringify(admissionReview({ object: { kind: 'Pod', metadata: { name: 'a' } } }))

const podWebhook = (validate: (pod: unknown, context: AdmissionContext) => void | Promise<void> = () => {}) =>
  admissionWebhook({ for: { apiVersion: 'v1', resource: 'pods' }, validate })

/** A Secret's volume, which the kubelet updates by replacing one symbolic link. */
function secretVolume() {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-webhooks-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  let version = 0
  const update = ({ cert, key }: typeof first) => {
    const data = join(directory, `..${++version}`)
    mkdirSync(data)
    writeFileSync(join(data, 'tls.crt'), cert)
    writeFileSync(join(data, 'tls.key'), key)
    symlinkSync(data, join(directory, '..data_tmp'))
    renameSync(join(directory, '..data_tmp'), join(directory, '..data'))
  }
  update(first)
  for (const name of ['tls.crt', 'tls.key']) symlinkSync(join('..data', name), join(directory, name))
  return { update, files: { certFile: join(directory, 'tls.crt'), keyFile: join(directory, 'tls.key') } }
}

async function serve(options: Partial<OperatorOptions> = {}, cluster = operatorCluster(), process = cluster.connect()) {
  const volume = secretVolume()
  const entries: Record<string, unknown>[] = []
  const loggerWith = (bound: object): Logger => {
    const at = (level: string) => (fields: object | string, message?: string) =>
      void entries.push({ level, message, ...bound, ...(fields as object) })
    const child = (fields: object) => loggerWith({ ...bound, ...fields })
    return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error'), child }
  }
  const stop = new AbortController()
  const replica: Replica = { process, outcome: 'running', stop: () => stop.abort() }
  const ended = runOperator({
    name: 'op',
    port: 0,
    host: '127.0.0.1',
    client: process.kube,
    signal: stop.signal,
    logger: loggerWith({}),
    controllers: () => [],
    ...options,
    webhooks: options.webhooks ?? [podWebhook()],
    webhookServer: { port: 0, host: '127.0.0.1', ...volume.files, ...options.webhookServer },
  }).then(
    () => (replica.outcome = 'resolved'),
    (error: unknown) => (replica.outcome = error),
  )
  onTestFinished(async () => {
    stop.abort()
    await cluster.clock.step(30_000)
    await ended
  })
  const portOf = (message: string) =>
    vi.waitUntil(() => entries.find((entry) => entry.message === message)?.port as number, { timeout: 10_000 })
  const [port, probePort] = [await portOf('Serving webhooks'), await portOf('Serving probes and metrics')]
  await cluster.clock.step(1000)

  const call = async (more: RequestOptions = {}, body = REVIEW) => {
    const defaults = {
      host: '127.0.0.1',
      port,
      path: PATH,
      method: 'POST',
      ca: [first.cert, second.cert],
      agent: false,
    }
    const sent = request({ ...defaults, ...more, headers: { 'content-type': 'application/json', ...more.headers } })
    const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage]
    const fingerprint = (response.socket as TLSSocket).getPeerCertificate().fingerprint256
    const json = JSON.parse(await text(response)) as unknown
    return { status: response.statusCode, headers: response.headers, fingerprint, json }
  }
  const get = async (path: string) => {
    const response = await fetch(`http://127.0.0.1:${probePort}${path}`)
    return `${response.status} ${await response.text()}`
  }
  const logged = (level: string) => entries.filter((entry) => entry.level === level)
  return { ...cluster, cluster, volume, replica, ended, port, call, get, logged }
}

/** A webhook whose reviews wait until they are released. */
function slowWebhook() {
  const reviews: { readonly signal: AbortSignal; readonly release: () => void }[] = []
  const webhook = podWebhook((_, { signal }) => new Promise((release) => reviews.push({ signal, release })))
  return { webhook, nextReview: () => vi.waitUntil(() => reviews.shift(), { timeout: 10_000 }) }
}

function keepAlive(): Agent {
  const agent = new Agent({ keepAlive: true })
  onTestFinished(() => agent.destroy())
  return agent
}

describe('serving', () => {
  it('needs no controllers, and then sends no request', async () => {
    const { call, server } = await serve()
    expect((await call()).json).toMatchObject({ response: { allowed: true } })
    expect(server.journal.entries()).toEqual([])
  })

  it('accepts a caller that leaves out "controllers"', async () => {
    const { call } = await serve({ controllers: undefined as never })
    expect((await call()).status).toBe(200)
  })

  it('still elects a leader for onLeader', async () => {
    const onLeader = vi.fn()
    await serve({ onLeader })
    expect(onLeader).toHaveBeenCalledOnce()
  })

  it('serves on a replica that does not lead', async () => {
    const { cluster } = await serve(withOptions())
    const standby = await serve(withOptions(), cluster)
    expect(await standby.get('/metrics')).toContain('leader_election_master_status{name="op"} 0')
    expect((await standby.call()).status).toBe(200)
  })

  it('logs and counts the error of a function', async () => {
    const error = new Error('no database')
    const { call, get, logged } = await serve({ webhooks: [podWebhook(() => Promise.reject(error))] })
    await call()
    expect(logged('error')).toMatchObject([{ err: error, webhook: PATH }])
    expect(await get('/metrics')).toContain(`freshread_webhook_errors_total{webhook="${PATH}"} 1`)
  })

  it('responds with 500 if a hand-written handler throws', async () => {
    const { call, logged } = await serve({ webhooks: [{ path: PATH, fetch: () => Promise.reject(new Error('bug')) }] })
    expect((await call()).status).toBe(500)
    expect(logged('error')).toMatchObject([{ message: `the webhook ${PATH} failed: bug` }])
  })

  it('counts requests by path and code, except for unknown paths', async () => {
    const { call, get } = await serve()
    await Promise.all([call(), call({}, '{'), call({ path: '/other' })])
    const metrics = await get('/metrics')
    expect(metrics).toContain(`controller_runtime_webhook_requests_total{webhook="${PATH}",code="200"} 1`)
    expect(metrics).toContain(`controller_runtime_webhook_requests_total{webhook="${PATH}",code="400"} 1`)
    expect(metrics).toContain(`controller_runtime_webhook_latency_seconds_count{webhook="${PATH}"} 2`)
    expect(metrics).toContain(`controller_runtime_webhook_requests_in_flight{webhook="${PATH}"} 0`)
    expect(metrics).not.toContain('/other')
  })

  it.each<[number, RequestOptions]>([
    [404, { path: '/other' }],
    [405, { method: 'PUT' }],
    [415, { headers: { 'content-type': 'text/plain' } }],
  ])('refuses with %i and a Status', async (code, options) => {
    const { call } = await serve()
    expect(await call(options)).toMatchObject({ status: code, json: { kind: 'Status', code } })
  })

  it.each([{}, { 'transfer-encoding': 'chunked' }])('refuses a large body and stays usable: %j', async (headers) => {
    const { call } = await serve()
    const agent = keepAlive()
    agent.maxSockets = 1
    expect((await call({ agent, headers }, ' '.repeat(20 * 2 ** 20))).status).toBe(413)
    expect((await call({ agent })).status).toBe(200)
  })

  it('refuses a review that would exhaust the heap, without reading it', async () => {
    const fetch = vi.fn()
    const { call } = await serve({ webhooks: [{ path: PATH, fetch }] })
    const { json } = await call({ headers: { 'content-length': getHeapStatistics().heap_size_limit / 4 } })
    expect(json).toMatchObject({ code: 413, message: expect.stringContaining('--max-old-space-size') })
    expect(fetch).not.toHaveBeenCalled()
  })

  it('runs large reviews one at a time, and small ones beside them', async () => {
    const releases: (() => void)[] = []
    const fetch = async (sent: Request) => {
      if ((await sent.text()) !== REVIEW) await new Promise<void>((resolve) => releases.push(resolve))
      return Response.json({})
    }
    const { call } = await serve({ webhooks: [{ path: PATH, fetch }] })
    const large = [1, 2].map(() => call({}, ' '.repeat(2 ** 21)))
    await vi.waitUntil(() => releases.length > 0, 10_000)
    expect((await call()).status).toBe(200)
    expect(releases).toHaveLength(1)
    releases[0]!()
    await vi.waitUntil(() => releases.length === 2, 10_000)
    releases[1]!()
    expect(await Promise.all(large)).toMatchObject([{ status: 200 }, { status: 200 }])
  })

  it('stops without a step of the clock if shutdownDelayMs is 0', async () => {
    const { replica, ended } = await serve({ webhookServer: { shutdownDelayMs: 0 } })
    replica.stop()
    expect(await ended).toBe('resolved')
  })

  it('refuses webhookServer without webhooks', async () => {
    await expect(runOperator({ name: 'op', ...withOptions(), webhookServer: {} })).rejects.toThrow('needs "webhooks"')
  })

  it('outlasts a caller that disconnects in the middle of its body', async () => {
    const { port, get, logged } = await serve()
    const headers = { 'content-type': 'application/json' }
    const sent = request({ host: '127.0.0.1', port, path: PATH, method: 'POST', ca: first.cert, agent: false, headers })
    const inFlight = (count: number) =>
      vi.waitUntil(async () => (await get('/metrics')).includes(`in_flight{webhook="${PATH}"} ${count}`), 10_000)
    sent.on('error', () => {}).write('{')
    await inFlight(1)
    sent.destroy()
    await inFlight(0)
    expect(logged('error')).toEqual([])
  })

  it("aborts the function's signal when the caller disconnects, without an error", async () => {
    const { webhook, nextReview } = slowWebhook()
    const { call, get, logged } = await serve({ webhooks: [webhook] })
    const caller = new AbortController()
    const called = call({ signal: caller.signal }).catch(() => {})
    const { signal } = await nextReview()
    caller.abort()
    await Promise.all([called, once(signal, 'abort')])
    expect(await get('/metrics')).toContain(`requests_in_flight{webhook="${PATH}"} 0`)
    expect(logged('error')).toEqual([])
  })
})

describe('readiness', () => {
  it('does not wait for the "controllers" function', async () => {
    const { get, call } = await serve({ controllers: () => new Promise(() => {}) })
    expect(await get('/readyz')).toBe('200 ok\nthe sources have not synced yet\n')
    expect((await call()).status).toBe(200)
  })

  it.each([
    ['watch', 'configmaps'],
    ['create', 'leases'],
  ] as const)('reports a refused %s of %s without failing', async (verb, resource) => {
    const cluster = operatorCluster()
    const process = Object.assign(cluster.connect(), { intercept: forbid(verb, resource) })
    const { get } = await serve(withOptions(), cluster, process)
    expect(await get('/readyz')).toMatch(new RegExp(`^200 ok\n.*${resource} is forbidden`))
  })

  it('fails for a ready check', async () => {
    const { get } = await serve({ readyChecks: { database: () => false } })
    expect(await get('/readyz')).toMatch(/^503/)
  })
})

describe('the certificate', () => {
  it("follows the kubelet's update of the volume", async () => {
    const { call, volume } = await serve()
    expect((await call()).fingerprint).toBe(fingerprintOf(first))
    volume.update(second)
    expect((await call()).fingerprint).toBe(fingerprintOf(second))
  })

  it.each<[string, (certFile: string) => void]>([
    ['has no key yet', (file) => writeFileSync(file, second.cert)],
    ['is half written', (file) => writeFileSync(file, second.cert.slice(0, 200))],
    ['is empty', (file) => writeFileSync(file, '')],
    ['is missing', (file) => rmSync(file)],
  ])('stays, with one warning, while its successor %s', async (_, damage) => {
    const { call, volume, logged } = await serve()
    damage(volume.files.certFile)
    await call()
    expect((await call()).fingerprint).toBe(fingerprintOf(first))
    expect(logged('warn')).toMatchObject([{ message: expect.stringContaining('keep their previous certificate') }])
    writeFileSync(volume.files.certFile, second.cert)
    writeFileSync(volume.files.keyFile, second.key)
    expect((await call()).fingerprint).toBe(fingerprintOf(second))
  })

  it('is required at the start', async () => {
    const { files } = secretVolume()
    rmSync(files.certFile)
    const options = { name: 'op', client: operatorCluster().admin, webhooks: [podWebhook()], ...withOptions() }
    await expect(runOperator({ ...options, webhookServer: { port: 0, ...files } })).rejects.toThrow(
      `${files.certFile} cannot be read (ENOENT); mount the Secret of the certificate`,
    )
  })

  it('is not quoted if a key is given instead of its path', async () => {
    const webhookServer = { port: 0, ...secretVolume().files, keyFile: first.key }
    const running = runOperator({
      name: 'op',
      client: operatorCluster().admin,
      webhooks: [podWebhook()],
      webhookServer,
      ...withOptions(),
    })
    await expect(running).rejects.toThrow("because <a file's content instead of its path> cannot be read")
  })
})

describe('shutdown', () => {
  it('fails readiness but serves for five seconds, and ends each connection after its response', async () => {
    const { call, get, clock, replica, ended } = await serve()
    const agent = keepAlive()
    expect((await call({ agent })).headers.connection).toBe('keep-alive')
    replica.stop()
    await clock.step(4999)
    expect(await get('/readyz')).toBe('503 failed\nshutting down\n')
    expect(await call({ agent })).toMatchObject({ status: 200, headers: { connection: 'close' } })
    await clock.step(1)
    expect(await ended).toBe('resolved')
  })

  it('serves until the last reconcile has finished', async () => {
    const cluster = operatorCluster()
    await cluster.create('a')
    const reconcile = () => new Promise<void>((resolve) => cluster.clock.setTimeout(resolve, 15_000))
    const { call, clock, replica } = await serve(withOptions({ reconcile }), cluster)
    replica.stop()
    await clock.step(10_000)
    expect((await call()).status).toBe(200)
  })

  it('finishes a review in flight', async () => {
    const { webhook, nextReview } = slowWebhook()
    const { call, clock, replica, ended } = await serve({ webhooks: [webhook] })
    const called = call()
    const { release } = await nextReview()
    replica.stop()
    await clock.step(10_000)
    release()
    expect((await called).json).toMatchObject({ response: { allowed: true } })
    expect(await ended).toBe('resolved')
  })

  it('finishes sending a large response', async () => {
    const size = 32 * 2 ** 20
    const { port, clock, replica } = await serve({
      webhooks: [{ path: PATH, fetch: () => new Response(new Uint8Array(size)) }],
    })
    const sent = request({ host: '127.0.0.1', port, path: PATH, method: 'POST', ca: first.cert, agent: false })
    const [response] = (await once(sent.end(), 'response')) as [IncomingMessage]
    replica.stop()
    await clock.step(5000)
    expect((await text(response)).length).toBe(size)
  })

  it('aborts a review after the grace period, with a warning', async () => {
    const { webhook, nextReview } = slowWebhook()
    const { call, clock, replica, logged } = await serve({ webhooks: [webhook], gracePeriodMs: 2000 })
    const outcome = call().catch((error: unknown) => error)
    await nextReview()
    replica.stop()
    await clock.step(7000)
    expect(await outcome).toMatchObject({ code: 'ECONNRESET' })
    expect(logged('warn')).toMatchObject([{ message: 'FreshRead: aborting 1 webhook requests after 2000 ms' }])
  })

  it('does not wait for a connection without a request', async () => {
    const { port, call, clock, replica, ended } = await serve()
    await once(connect(port, '127.0.0.1').resume(), 'connect')
    await call()
    replica.stop()
    await clock.step(5000)
    expect(await ended).toBe('resolved')
  })

  it('does not delay a failure', async () => {
    const error = new Error('bug')
    const { ended } = await serve({ onLeader: () => Promise.reject(error) })
    expect(await ended).toBe(error)
  })
})

it.each<[object, string]>([
  [
    { webhooks: [podWebhook(), podWebhook()] },
    `two webhooks have the path ${PATH}; remove one, or give it another "name"`,
  ],
  [{ webhooks: [undefined] }, 'item 0 of "webhooks" must be a webhook'],
  [{ webhooks: [] }, 'option "controllers" is required'],
  [{ webhooks: [podWebhook()], webhookServer: { certfile: 'a' } }, 'did you mean "certFile"?'],
])('refuses invalid options: %#', async (options, message) => {
  await expect(
    runOperator({ name: 'op', client: operatorCluster().admin, ...options } as OperatorOptions),
  ).rejects.toThrow(message)
})

it("logs a conversion's warning through the logger", async () => {
  const { conversionWebhook } = defineResource({
    group: 'example.com',
    kind: 'App',
    plural: 'apps',
    storage: 'v1',
    versions: {
      v1: { spec: z.object({ note: z.string().optional() }) },
      v2: {
        spec: z.object({}),
        convert: {
          toStorage: (_, kept) => ({ spec: { note: kept.get<string>('note') } }),
          fromStorage: () => ({ spec: {} }),
        },
      },
    },
  })
  const { call, logged } = await serve({ webhooks: [conversionWebhook!] })
  const annotations = { 'kept.conversion.freshread.dev/note': '{' }
  const object = { apiVersion: 'example.com/v2', kind: 'App', metadata: { name: 'a', annotations }, spec: {} }
  const request = { uid: '1', desiredAPIVersion: 'example.com/v1', objects: [object] }
  await call(
    { path: conversionWebhook!.path },
    JSON.stringify({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request }),
  )
  expect(logged('warn')).toContainEqual({ level: 'warn', message: expect.stringContaining('is damaged') })
})
