// `doctor/` checks a cluster in three steps: this file measures it, `judge.ts` turns the measurements into checks, and
// `report.ts` formats those.
import { type KubeClient, type ServerVersion, isKubeError } from '@freshread/client'
import type { Clock } from '@freshread/core'
import { QUEUEING } from './check.ts'
import { LagProbes, type Probe, type WithConnection } from './lag-probes.ts'
import { LOGIN_MS, LoginTimeout, waitForLogin } from './login.ts'
import { Pacer } from './pacer.ts'
import { type Problem, type Read, Reader } from './reader.ts'
import { type Resource, findResources } from './resources.ts'
import { type WatchTimes, probeWatch } from './watch-probe.ts'

/** The time limit after the login, for any number of resources. */
export const LIMIT_MS = 20_000
/** The part of that limit which is left for closing the connections and exiting. */
const EXIT_MS = 1500
/** How long the version and discovery may be retried. */
const SET_UP_MS = 3000
/** From this minor version, a plain list waits for the cache. */
const FIRST_MEASURABLE_MINOR = 31
/** A waiting read keeps refreshing a quiet cache, so the check of pins starts after the first probes. */
const PIN_DELAY_MS = 500
const FAR_FUTURE = 10n ** 12n

export interface MeasureOptions {
  readonly clock: Clock
  readonly withConnection: WithConnection
  readonly resources: readonly string[]
  /** The time that the process needed to start, which counts towards the limit. */
  readonly startUpMs: number
  /** Called after the login, when the time limit begins. */
  readonly onStart: () => void
}

export interface CacheMeasurement {
  readonly name: string
  /** The probes, or why there are none. */
  readonly probes: readonly Probe[] | 'old server' | 'no cache'
}

export interface Measurements {
  readonly server: string
  readonly version: string | undefined
  /** The minor version whose behaviour the server has, or `NaN` if it is unknown. */
  readonly minor: number
  readonly namespace: string
  readonly caches: readonly CacheMeasurement[]
  /** The read of a version that cannot exist. It and `watch` are absent if no resource could be listed. */
  readonly futureRead: Read | undefined
  readonly watch: WatchTimes | Problem | undefined
  readonly requests: number
  readonly throttled: number
  readonly ms: number
}

/** A resource with its first list at version 0, which also starts the cache of a custom resource. */
interface Subject extends Resource {
  readonly first: Read
}

/** @throws Error if the server is unreachable, rejects the credentials or lacks a resource */
export async function measure(options: MeasureOptions): Promise<Measurements> {
  const { clock, withConnection } = options
  const reader = new Reader(clock)
  try {
    return await withConnection((kube) =>
      measureWith(reader, kube, options).catch((error: unknown) => {
        throw explain(error, reader, kube)
      }),
    )
  } finally {
    reader.stop()
  }
}

async function measureWith(reader: Reader, kube: KubeClient, options: MeasureOptions): Promise<Measurements> {
  reader.setDeadline(LOGIN_MS)
  const setUp = { ...reader.options, maxWaitMs: SET_UP_MS, waitForServerMs: SET_UP_MS }
  const pendingVersion = kube.version(setUp).catch((error: unknown) => {
    // The lists can work without the version, and report their own refusals.
    if (isKubeError(error) && [403, 404, 429].includes(error.code)) return undefined
    throw error
  })
  // It is awaited after the login, but can fail sooner.
  pendingVersion.catch(() => {})
  await waitForLogin(reader, kube)

  const start = reader.now
  reader.setDeadline(LIMIT_MS - EXIT_MS - options.startUpMs)
  options.onStart()
  const version = await pendingVersion
  const minor = minorOf(version)
  const namespace = kube.namespace || 'default'
  const resources = await findResources(kube, options.resources, namespace, setUp)
  const pacer = new Pacer(reader, resources.length)
  const subjects = await Promise.all(
    resources.map((each) => pacer.run(async () => ({ ...each, first: await reader.list(kube, each.path, 0n) }))),
  )

  const probesOf = async ({ name, path, first }: Subject): Promise<CacheMeasurement['probes']> => {
    if ('message' in first) return [first]
    if (!hasCache(name)) return 'no cache'
    if (minor < FIRST_MEASURABLE_MINOR) return 'old server'
    return new LagProbes(reader, pacer, options.withConnection, path, first).run()
  }
  const listable = subjects.filter(({ first }) => first.kind === 'ok')
  const subject = listable.find(({ name }) => hasCache(name)) ?? listable[0]
  const [caches, futureRead, watch] = await Promise.all([
    Promise.all(subjects.map(async (each) => ({ name: each.name, probes: await probesOf(each) }))),
    subject && readFuture(reader, pacer, kube, subject),
    subject && probeWatch(reader, kube, subject.path),
  ])
  const { requests, throttled } = reader
  const cluster = { server: addressOf(kube), version: version && describeVersion(version), minor, namespace }
  return { ...cluster, caches, futureRead, watch, requests, throttled, ms: reader.now - start }
}

async function readFuture(reader: Reader, pacer: Pacer, kube: KubeClient, { path, first }: Subject): Promise<Read> {
  await reader.sleep(PIN_DELAY_MS)
  if (first.kind !== 'ok') return first
  return pacer.run(() => reader.list(kube, path, first.version + FAR_FUTURE, 'NotOlderThan'))
}

function hasCache(name: string): boolean {
  return name !== 'events' && name !== 'events.events.k8s.io'
}

/** Returns nothing for other text than a version, because a gateway's response may echo the credentials. */
function describeVersion(version: ServerVersion): string | undefined {
  const { gitVersion, minor } = version
  if (!/^v?\d+\.\d+[\w.+-]*$/.test(gitVersion)) return undefined
  const emulated = minorOf(version)
  return emulated < Number.parseInt(minor, 10) ? `${gitVersion} emulating 1.${emulated}` : gitVersion
}

function minorOf(version: ServerVersion | undefined): number {
  // A provider may add a suffix, as in `30+`.
  return Number.parseInt(version?.emulationMinor || version?.minor || '', 10)
}

/** Returns the server's URL without any user name, password or query. */
function addressOf({ server }: KubeClient): string {
  const { origin, pathname } = new URL(server)
  return origin + pathname.replace(/\/$/, '')
}

function explain(error: unknown, reader: Reader, kube: KubeClient): unknown {
  const { kind, code, message } = reader.problemOf(error)
  if (error instanceof LoginTimeout || (kind !== 'timeout' && code === undefined)) return error
  let remedy = code === 401 ? 'log in again, or choose another --context' : 'check that "kubectl get pods" works'
  if (kind === 'timeout') remedy += `. ${QUEUEING}`
  return new Error(`cannot read from ${addressOf(kube)}: ${message}; ${remedy}`, { cause: error })
}
