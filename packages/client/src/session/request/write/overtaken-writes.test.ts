import { describe, expect, it, vi } from 'vitest'
import { BASE, LIST, OBJECT } from '../../../../test/support/stubs/scripted-session.ts'
import { THROTTLED, startSwitchable } from '../../../../test/support/stubs/switchable-server.ts'
import { FreshReadSession, type SessionOptions } from '../../../index.ts'

type Call = readonly [url: string | Request, init?: object]

const patch = (body: unknown = { data: {} }, url = OBJECT, init = {}): Call => [
  url,
  { method: 'PATCH', body: typeof body === 'string' ? body : JSON.stringify(body), ...init },
]
const VERSIONED = JSON.stringify({ metadata: { resourceVersion: '5' } })
const LEASE = `${BASE}/apis/coordination.k8s.io/v1/namespaces/default/leases/a`
const OWN_ROUTE = `${BASE}/api/v1/users/jane`

function start(options?: SessionOptions) {
  const warn = vi.fn<(message: string) => void>()
  const warnings = () => warn.mock.calls.flat().filter((message) => message.includes('may undo'))
  return { ...startSwitchable({ warn, ...options }), warnings }
}

/** Throttles the first call once, and sends the others meanwhile. Returns the warnings. */
async function overtake(calls: Call[], options?: SessionOptions) {
  const { clock, server, fetch, warnings } = start(options)
  server.next.push(THROTTLED)
  const results = calls.map((call) => fetch(...call))
  await clock.step(5000)
  await Promise.all(results)
  expect(server.writes).toHaveLength(calls.length + 1)
  return warnings()
}

describe('a session without orderWrites', () => {
  it('warns before a retry, and names the object and defaults', async () => {
    const { clock, server, configMaps, warnings } = start()
    server.next.push(THROTTLED)
    const calls = [
      configMaps.patch('a', { data: { color: 'red' } }),
      configMaps.patch('a', { data: { color: 'blue' } }),
    ]
    await clock.step(999)
    expect(warnings()).toEqual([])
    await clock.step(1000)
    await Promise.all(calls)
    expect(warnings()).toEqual([expect.stringMatching(/may undo a later write to configmaps\/default\/a\. .*defaults/)])
  })

  it('warns once', async () => {
    const { clock, server, http, warnings } = start()
    for (const url of [OBJECT, `${LIST}/b`]) {
      server.next.push(THROTTLED)
      const calls = [http.patch(url, {}), http.patch(url, {})]
      await clock.step(5000)
      await Promise.all(calls)
    }
    expect(warnings()).toHaveLength(1)
  })

  it.each<[string, Call[]]>([
    [
      'a delete that a create has overtaken',
      [
        [OBJECT, { method: 'DELETE' }],
        [LIST, { method: 'POST', body: '{}' }],
      ],
    ],
    ['a patch that a delete has overtaken', [patch(), [OBJECT, { method: 'DELETE' }]]],
    [
      'an idempotent create that a delete has overtaken',
      [
        [LIST, { method: 'POST', body: '{"metadata":{"name":"a"}}', freshRead: { idempotent: true } }],
        [OBJECT, { method: 'DELETE' }],
      ],
    ],
    ['a write of the status', [patch({}, `${OBJECT}/status`), patch({}, `${OBJECT}/status`)]],
    ['a write that a status write follows', [patch(), patch(), patch({}, `${OBJECT}/status`)]],
    ['an empty resourceVersion', [patch({ metadata: { resourceVersion: '' } }), patch()]],
    ['a Request', [[new Request(OBJECT, { method: 'PUT', body: '{}' })], patch()]],
  ])('warns of %s', async (_, calls) => {
    expect(await overtake(calls)).toHaveLength(1)
  })

  it('warns although a still earlier write has succeeded last', async () => {
    const { clock, server, fetch, warnings } = start()
    server.next.push({ after: 500 }, THROTTLED)
    const calls = [fetch(...patch()), fetch(...patch()), fetch(...patch())]
    await clock.step(5000)
    await Promise.all(calls)
    expect(warnings()).toHaveLength(1)
  })

  it.each<[string, Call[]]>([
    ['a lone write', [patch()]],
    ['another object', [patch(), patch({}, `${LIST}/b`)]],
    ['another namespace', [patch(), patch({}, OBJECT.replace('default', 'other'))]],
    ['another subresource', [patch(), patch({}, `${OBJECT}/status`)]],
    ['a retried create', [[LIST, { method: 'POST', body: '{"metadata":{"name":"a"}}' }], patch()]],
    ['a retried dry run', [patch({}, `${OBJECT}?dryRun=All`), patch()]],
    ['a later dry run', [patch(), patch({}, `${OBJECT}?dryRun=All`)]],
    ["an application's route", [patch({}, OWN_ROUTE), patch({}, OWN_ROUTE)]],
    ['a Lease, which no option orders', [patch({}, LEASE), patch({}, LEASE)]],
    ['a write with orderWrites: false', [patch({}, OBJECT, { freshRead: { orderWrites: false } }), patch()]],
    ['a version in JSON', [patch(VERSIONED), patch()]],
    ["a delete's uid", [[OBJECT, { method: 'DELETE', body: '{"preconditions":{"uid":"u"}}' }], patch()]],
    ['a version in YAML', [patch('metadata:\n  resourceVersion: "5"'), patch()]],
    ['a version in bytes', [[OBJECT, { method: 'PUT', body: new TextEncoder().encode(VERSIONED) }], patch()]],
    ['a version in a Request', [[new Request(OBJECT, { method: 'PUT', body: VERSIONED })], patch()]],
    ['a version in a JSON patch', [patch([{ op: 'test', path: '/metadata/resourceVersion', value: '5' }]), patch()]],
    [
      "a delete's precondition",
      [[OBJECT, { method: 'DELETE', body: '{"preconditions":{"resourceVersion":"5"}}' }], patch()],
    ],
  ])('is silent for %s', async (_, calls) => {
    expect(await overtake(calls)).toEqual([])
  })

  it('is silent if the later write has failed, or the successful one was earlier', async () => {
    const { clock, server, fetch, warnings } = start()
    server.next.push({ after: 500 }, THROTTLED, { status: 422 })
    const calls = [fetch(...patch()), fetch(...patch()), fetch(...patch())]
    await clock.step(5000)
    await Promise.all(calls)
    expect(warnings()).toEqual([])
  })
})

it.each<SessionOptions>([{ orderWrites: false }, { orderWrites: true }, { defaults: '2027-01' }])(
  'a session with %j is silent',
  async (options) => {
    expect(await overtake([patch(), patch()], options)).toEqual([])
  },
)

it('a derived session inherits orderWrites: false', async () => {
  const { clock, server, kube } = start({ orderWrites: false })
  const warn = vi.fn()
  const configMaps = kube
    .with({ session: new FreshReadSession({ clock, warn }) })
    .resource('v1', 'configmaps')
    .in('default')
  server.next.push(THROTTLED)
  const calls = [configMaps.patch('a', {}), configMaps.patch('a', {})]
  await clock.step(5000)
  await Promise.all(calls)
  expect(warn).not.toHaveBeenCalled()
})
