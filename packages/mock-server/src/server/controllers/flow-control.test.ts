import { MemoryKV } from '@freshread/core'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { send } from '../../../test/requests.ts'
import { createKubeServer } from '../kube-server.ts'

const server = createKubeServer()
afterAll(() => server.close())

const FLOWS = '/apis/flowcontrol.apiserver.k8s.io/v1'

/** Sends a request, and returns the names of the FlowSchema and priority level that its response headers identify. */
async function classified(path: string, headers: Record<string, string> = {}): Promise<readonly string[]> {
  const names = new Map<string | null, string>([[null, 'none']])
  for (const resource of ['flowschemas', 'prioritylevelconfigurations']) {
    const { items } = (await (await server.fetch(`${FLOWS}/${resource}`)).json()) as {
      items: { metadata: { uid: string; name: string } }[]
    }
    for (const { metadata } of items) names.set(metadata.uid, metadata.name)
  }
  const response = await server.fetch(path, { headers })
  await response.body?.cancel()
  return ['flowschema', 'prioritylevel'].map((what) => names.get(response.headers.get(`x-kubernetes-pf-${what}-uid`))!)
}

const as = (user: string): Record<string, string> => ({ 'impersonate-user': user })

test('responses name the first matching FlowSchema and its priority level', async () => {
  const pods = '/api/v1/namespaces/default/pods'
  expect(await classified(pods)).toEqual(['exempt', 'exempt'])
  expect(await classified(pods, as('jane'))).toEqual(['global-default', 'global-default'])
  expect(await classified('/healthz', as('jane'))).toEqual(['probes', 'exempt'])
  expect(await classified(pods, as('system:serviceaccount:a:b'))).toEqual(['service-accounts', 'workload-low'])
  expect(await classified(pods, as('system:kube-scheduler'))).toEqual(['kube-scheduler', 'workload-high'])
  // What takes as long as it likes is not subject to flow control, but for watches.
  expect(await classified(`${pods}/a/log`, as('jane'))).toEqual(['none', 'none'])
  expect(await classified(`${pods}?watch=1&timeoutSeconds=1`, as('jane'))).toEqual(['global-default', 'global-default'])
})

test.each<[string, (control: typeof server.control) => unknown]>([
  ['its creation', () => {}],
  ['a reset', (control) => control.reset()],
  ['a restart', (control) => control.restart()],
  ['an outage', (control) => control.outage()()],
])("a denial during %s does not look like a starting server's", async (_, interrupt) => {
  const denying = createKubeServer({ authorize: ({ user }) => user.username !== 'jane' })
  onTestFinished(() => denying.close())
  const interrupted = interrupt(denying.control)
  const { status, headers } = await denying.fetch('/api/v1/pods', { headers: as('jane') })
  expect(status).toBe(403)
  expect(headers.get('x-kubernetes-pf-flowschema-uid')).toMatch(/./)
  await interrupted
})

test('a FlowSchema for a path applies only to its verbs', async () => {
  const uidFor = async (method: string): Promise<string | null> =>
    (await server.fetch('/healthz', { method, headers: as('jane') })).headers.get('x-kubernetes-pf-flowschema-uid')
  const schema = async (name: string) => (await server.fetch(`${FLOWS}/flowschemas/${name}`)).json()
  expect(await schema('probes')).toMatchObject({ metadata: { uid: await uidFor('GET') } })
  expect(await schema('global-default')).toMatchObject({ metadata: { uid: await uidFor('POST') } })
})

test("the metrics report each priority level's concurrency limit", async () => {
  // As a real server has them that was just started.
  const expected = {
    'catch-all': [13, 13, 613],
    exempt: [0, 0, 600],
    'global-default': [49, 24, 649],
    'leader-election': [25, 25, 625],
    'node-high': [98, 73, 698],
    system: [74, 50, 674],
    'workload-high': [98, 49, 698],
    'workload-low': [245, 24, 845],
  }
  const metrics = await (await server.fetch('/metrics')).text()
  for (const [index, limit] of ['nominal', 'lower', 'upper'].entries()) {
    const found = metrics.matchAll(
      new RegExp(`^apiserver_flowcontrol_${limit}_limit_seats{priority_level="(.*)"} (\\d+)$`, 'gm'),
    )
    expect([...found].map(([, level, seats]) => [level, Number(seats)])).toEqual(
      Object.entries(expected).map(([level, seats]) => [level, seats[index]]),
    )
  }
})

test('a FlowSchema applies and stops being Dangling once its priority level exists', async () => {
  const post = (resource: string, kind: string, spec: object): Promise<Response> =>
    send(server, 'POST', `${FLOWS}/${resource}`, {
      apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
      kind,
      metadata: { name: `my-${kind.toLowerCase()}` },
      spec,
    })
  const dangling = async (status: string): Promise<void> =>
    expect
      .poll(async () => (await server.fetch(`${FLOWS}/flowschemas/my-flowschema`)).json())
      .toMatchObject({
        status: { conditions: [{ type: 'Dangling', status }] },
      })
  const rule = { verbs: ['list'], apiGroups: [''], resources: ['secrets'], namespaces: ['*'] }
  const subjects = [{ kind: 'User', user: { name: 'joe' } }]
  const level = 'my-prioritylevelconfiguration'
  const rules = [{ subjects, resourceRules: [rule] }]
  const spec = { matchingPrecedence: 2, priorityLevelConfiguration: { name: level }, rules }
  expect((await post('flowschemas', 'FlowSchema', spec)).status).toBe(201)
  await dangling('True')
  const secrets = '/api/v1/namespaces/default/secrets'
  expect(await classified(secrets, as('joe'))).toEqual(['global-default', 'global-default'])
  const limited = { type: 'Limited', limited: { limitResponse: { type: 'Reject' } } }
  expect((await post('prioritylevelconfigurations', 'PriorityLevelConfiguration', limited)).status).toBe(201)
  await dangling('False')
  expect(await classified(secrets, as('joe'))).toEqual(['my-flowschema', level])
  expect(await classified('/api/v1/secrets', as('joe'))).toEqual(['global-default', 'global-default'])
})

test('a restart writes nothing to storage, even if listing the priority levels is slow', async () => {
  const storage = new MemoryKV()
  const restarted = createKubeServer({ storage })
  onTestFinished(() => restarted.close().then(() => storage.close()))
  const turns = async (): Promise<void> => {
    for (let turn = 0; turn < 10; turn++) await yieldMacrotask()
  }
  await restarted.ready()
  await turns()
  const { revision } = storage
  const range = storage.range.bind(storage)
  vi.spyOn(storage, 'range').mockImplementation(async (...args) => {
    if (args[0].start.includes('prioritylevel')) await turns()
    return range(...args)
  })
  await restarted.control.restart()
  await turns()
  expect(storage.revision).toBe(revision)
})
