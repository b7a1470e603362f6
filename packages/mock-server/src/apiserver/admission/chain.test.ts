import { afterEach, describe, expect, it } from 'vitest'
import { type Answer, ask } from '../../../test/requests.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../../server/kube-server.ts'
import { pod } from '../../../../../test/support/objects.ts'

/* What plugins answer by default is recorded from a real server: `test/conformance/recordings/{admission,kinds}`. */

const NAMESPACE = '/api/v1/namespaces/default'

let server: KubeServer | undefined
afterEach(() => server?.close())

const send = (method: string, path: string, body?: object): Promise<Answer> => ask(server!, method, path, body)

const start = (options: KubeServerOptions): void => void (server = createKubeServer(options))

describe('ServiceAccount', () => {
  it('assigns pods a service account and its token, and requires the account to exist', async () => {
    start({ admissionPlugins: { ServiceAccount: true } })
    expect(await send('POST', `${NAMESPACE}/pods`, pod('a'))).toMatchObject({
      code: 403,
      message:
        'pods "a" is forbidden: error looking up service account default/default: serviceaccount "default" not found',
    })
    await send('POST', `${NAMESPACE}/serviceaccounts`, {
      metadata: { name: 'default' },
      imagePullSecrets: [{ name: 's' }],
    })
    const { spec } = (await send('POST', `${NAMESPACE}/pods`, pod('a'))) as { spec?: { volumes: { name: string }[] } }
    const [volume] = spec!.volumes
    expect(volume!.name).toMatch(/^kube-api-access-\w{5}$/)
    expect(spec).toMatchObject({
      serviceAccountName: 'default',
      imagePullSecrets: [{ name: 's' }],
      containers: [{ volumeMounts: [{ name: volume!.name, readOnly: true }] }],
    })
  })
})

it('skips disabled plugins', async () => {
  start({ admissionPlugins: { PodSecurity: false, Priority: false } })
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' }
  await send('PATCH', NAMESPACE, { metadata: { labels } })
  const { code, spec } = (await send('POST', `${NAMESPACE}/pods`, pod('a'))) as Answer & { spec?: object }
  expect([code, Object.hasOwn(spec!, 'priority')]).toEqual([201, false])
})

describe('ResourceQuota', () => {
  const quota = async (): Promise<unknown> => (await send('GET', `${NAMESPACE}/resourcequotas/q`))['status']

  it('admits pods only up to the quota, and frees it when they are deleted', async () => {
    start({ controllers: ['resourcequota'] })
    const hard = { pods: '2', 'count/configmaps': '9' }
    await send('POST', `${NAMESPACE}/resourcequotas`, { metadata: { name: 'q' }, spec: { hard } })
    expect(await quota()).toEqual({ hard, used: { pods: '0', 'count/configmaps': '0' } })
    const codes = await Promise.all(
      ['a', 'b', 'c', 'd'].map(async (name) => (await send('POST', `${NAMESPACE}/pods`, pod(name))).code),
    )
    expect(codes.sort()).toEqual([201, 201, 403, 403])
    await send('DELETE', `${NAMESPACE}/pods`)
    expect(await quota()).toMatchObject({ used: { pods: '0' } })
    expect((await send('POST', `${NAMESPACE}/pods`, pod('e'))).code).toBe(201)
  })
})
