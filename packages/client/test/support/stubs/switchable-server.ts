import { FakeClock } from '@freshread/core/testing'
import { type AxiosInstance, create } from 'axios'
import { onTestFinished } from 'vitest'
import { attachFreshRead } from '../../../src/axios.ts'
import {
  type Fetch,
  FreshReadSession,
  KubeClient,
  type ResourceClient,
  type SessionOptions,
  wrapFetch,
} from '../../../src/index.ts'
import { pausableClock } from '../pausable-clock.ts'
import { BASE } from './scripted-session.ts'
import { type Scripted, configMap, scriptedFetch } from './scripted.ts'

export const THROTTLED: Scripted = { status: 429, headers: { 'retry-after': '1' }, body: 'Too many requests' }
export const BAD_GATEWAY: Scripted = { status: 502, body: 'Bad Gateway' }
const NO_PROBE: Scripted = { status: 404, body: { kind: 'Status', details: { name: 'freshread-probe' } } }

interface Switchable {
  readonly clock: FakeClock
  readonly pause: ReturnType<typeof pausableClock>['pause']
  readonly session: FreshReadSession
  readonly server: { always?: Scripted | undefined; readonly next: Scripted[]; readonly writes: string[] }
  readonly fetch: Fetch
  readonly http: AxiosInstance
  readonly kube: KubeClient
  readonly configMaps: ResourceClient
}

/** Three clients of one session, and a server whose requests succeed unless the test sets `always` or fills `next`. */
export function startSwitchable(options: SessionOptions = {}): Switchable {
  const clock = new FakeClock(0)
  const { clock: pausable, pause } = pausableClock(clock)
  const session = new FreshReadSession({ clock: pausable, random: () => 0, warn() {}, ...options })
  const server: Switchable['server'] = { next: [], writes: [] }
  const transport = (input: RequestInfo | URL, init?: RequestInit) => {
    const method = init?.method ?? (input as Partial<Request>).method ?? 'GET'
    if (method !== 'GET') server.writes.push(method)
    const response = server.next.shift() ?? server.always ?? (method === 'GET' ? NO_PROBE : configMap('a', '7'))
    return scriptedFetch(clock, [response]).fetch(input, init)
  }
  const http = create({ adapter: 'fetch', env: { fetch: transport }, headers: { authorization: 'Bearer s3cret' } })
  attachFreshRead(http, session)
  const kube = new KubeClient({ baseURL: BASE, fetch: transport, session })
  onTestFinished(() => kube.close())
  const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  return { clock, pause, session, server, fetch: wrapFetch(transport, session), http, kube, configMaps }
}

/** Resolves to a call's result or error. */
// oxlint-disable-next-line typescript/no-explicit-any -- tests inspect any member
export function outcomeOf(call: Promise<unknown>): Promise<any> {
  return call.catch((error: unknown) => error)
}
