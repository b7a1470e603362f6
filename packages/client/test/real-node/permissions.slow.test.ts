// The table of permissions in docs/client/pods.md, against a real kube-apiserver with RBAC.
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { StandInNode } from '../../../../test/support/real-server/stand-in-node.ts'
import { type KubeClient, attachToPod, execInPod, waitForCondition } from '../../src/index.ts'
import { connect, copyFromPod, copyToPod, portForward } from '../../src/node.ts'
import { temporaryFile } from '../support/credential-setup.ts'
import { specOf } from './real-node.ts'

const RBAC = 'rbac.authorization.k8s.io'
const resourceOf = (kube: KubeClient, name = 'pods') => kube.resource('v1', name, { namespace: 'default' })

/** The stand-in node forwards no ports, so its 404 shows that the request was authorized. */
async function forward(kube: KubeClient, resource: string): Promise<void> {
  const failure = Promise.withResolvers<unknown>()
  const { url, close } = await portForward(resourceOf(kube, resource), 'p', 80, { onError: failure.resolve })
  await fetch(url).catch(() => {})
  const error = await failure.promise.finally(close)
  if (!String(error).includes('Unexpected server response: 404')) throw error
}

const EXEC = ['get pods/exec', 'create pods/exec']
const FORWARD = ['get pods/portforward', 'create pods/portforward']
const CALLS: [string, string[], (kube: KubeClient) => Promise<unknown>][] = [
  ['execInPod', EXEC, (kube) => execInPod(resourceOf(kube), 'p', ['true'])],
  ['execInPod with stdin', EXEC, (kube) => execInPod(resourceOf(kube), 'p', ['cat'], { stdin: 'a' })],
  ['the default container', [...EXEC, 'get pods'], (kube) => execInPod(resourceOf(kube), 'two', ['true'])],
  ['copyToPod', EXEC, (kube) => copyToPod(resourceOf(kube), 'p', temporaryFile('a', 'a'), 'a')],
  ['copyFromPod', EXEC, (kube) => copyFromPod(resourceOf(kube), 'p', 'file', temporaryFile('a', ''))],
  [
    'attachToPod',
    ['get pods/attach', 'create pods/attach'],
    (kube) => attachToPod(resourceOf(kube), 'p', { stdin: '' }),
  ],
  ['portForward to a pod', [...FORWARD, 'get pods'], (kube) => forward(kube, 'pods')],
  ['portForward to a Service', [...FORWARD, 'get services', 'list pods'], (kube) => forward(kube, 'services')],
]

describe.runIf(process.env['FRESHREAD_REAL_NODE']).each([
  ['before 1.35', false],
  ['from 1.35', true],
])('with an API server %s', { timeout: 180_000 }, (_, needsCreate) => {
  const gates = { AuthorizePodWebsocketUpgradeCreatePermission: needsCreate }
  const node = new StandInNode({ authorization: 'RBAC', gates, webSockets: needsCreate })
  let admin: KubeClient
  let users = 0

  beforeAll(async () => {
    await node.start()
    admin = connect({ kubeconfig: node.kubeconfig })
    const spec = { ...specOf('touch file; sleep 600', { stdin: true }), nodeName: node.name }
    const containers = [...spec.containers, { ...spec.containers[0]!, name: 'second' }]
    const pods = admin.resource('v1', 'pods', { namespace: 'default' })
    await pods.create({ metadata: { name: 'p', labels: { app: 'p' } }, spec })
    await pods.create({ metadata: { name: 'two' }, spec: { ...spec, containers } })
    const service = { metadata: { name: 'p' }, spec: { selector: { app: 'p' }, ports: [{ port: 80 }] } }
    await resourceOf(admin, 'services').create(service)
    for (const name of ['p', 'two']) await waitForCondition(resourceOf(admin), name, 'Ready')
  }, 180_000)
  afterAll(() => node.stop().finally(() => admin?.close()), 60_000)

  /** A client of a new user, who has only these permissions. */
  async function clientWith(permissions: string[]): Promise<KubeClient> {
    const name = `user-${users++}`
    const rules = [...permissions, 'list configmaps'].map((permission) => {
      const [verb, resource] = permission.split(' ')
      return { apiGroups: [''], verbs: [verb!], resources: [resource!] }
    })
    await admin.resource(`${RBAC}/v1`, 'roles', { namespace: 'default' }).create({ metadata: { name }, rules })
    await admin.resource(`${RBAC}/v1`, 'rolebindings', { namespace: 'default' }).create({
      metadata: { name },
      roleRef: { apiGroup: RBAC, kind: 'Role', name },
      subjects: [{ apiGroup: RBAC, kind: 'User', name }],
    })
    const kube = connect({ kubeconfig: node.kubeconfig, headers: { 'Impersonate-User': name } })
    onTestFinished(() => kube.close())
    // The authorizer learns of a binding asynchronously.
    await vi.waitFor(() => resourceOf(kube, 'configmaps').list(), 30_000)
    return kube
  }

  describe.each(CALLS)('%s', (_title, documented, call) => {
    const needed = documented.filter((permission) => needsCreate || !permission.startsWith('create'))

    it(`works with ${needed.join(', ')}`, async () => {
      await expect(call(await clientWith(needed))).resolves.not.toThrow()
    })

    it.each(needed)('fails without %s', async (missing) => {
      const kube = await clientWith(documented.filter((permission) => permission !== missing))
      await expect(call(kube)).rejects.toThrow(/forbidden|a container name must be specified/)
    })
  })
})
