import { MemoryKV } from '@freshread/core'
import { afterEach, describe, expect, it } from 'vitest'
import { ask } from '../../../test/requests.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../../server/kube-server.ts'

/* What policies answer is recorded from a real server: `test/conformance/recordings/admission`. */

const API = '/apis/admissionregistration.k8s.io/v1'
const MAPS = '/api/v1/namespaces/default/configmaps'

let servers: KubeServer[] = []
afterEach(async () => {
  await Promise.all(servers.map((server) => server.close()))
  servers = []
})

function newServer(options?: KubeServerOptions): KubeServer {
  const server = createKubeServer(options)
  servers.push(server)
  return server
}

async function bind(server: KubeServer, expression: string): Promise<void> {
  const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }
  const spec = { matchConstraints: { resourceRules: [rule] }, validations: [{ expression }] }
  const answers = [
    await ask(server, 'POST', `${API}/validatingadmissionpolicies`, { metadata: { name: 'p' }, spec }),
    await ask(server, 'POST', `${API}/validatingadmissionpolicybindings`, {
      metadata: { name: 'b' },
      spec: { policyName: 'p', validationActions: ['Deny'] },
    }),
  ]
  expect(answers.map(({ code }) => code)).toEqual([201, 201])
}

const create = async (server: KubeServer, name: string): Promise<number> =>
  (await ask(server, 'POST', MAPS, { metadata: { name } })).code

describe('a bound policy', () => {
  it('applies only while it is bound', async () => {
    const server = newServer()
    await bind(server, 'object.metadata.name != "bad"')
    expect([await create(server, 'good'), await create(server, 'bad')]).toEqual([201, 422])
    await ask(server, 'DELETE', `${API}/validatingadmissionpolicybindings/b`)
    expect(await create(server, 'bad')).toBe(201)
  })

  it('applies in every replica and after a restart, but not after a reset', async () => {
    const storage = new MemoryKV()
    const [first, second] = [newServer({ storage }), newServer({ storage })]
    await Promise.all([first.ready(), second.ready()])
    await bind(first, 'false')
    await expect.poll(() => create(second, 'a')).toBe(422)
    await first.control.restart()
    expect(await create(first, 'b')).toBe(422)
    await first.reset()
    expect(await create(first, 'b')).toBe(201)
    await Promise.all([first.close(), second.close()])
    await storage.close()
  })

  it('can query the authorizer', async () => {
    const server = newServer({
      authorize: ({ verb, resource }) => verb !== 'bless' || (resource === 'pods' && 'never'),
    })
    const blessed = (resource: string): string =>
      `authorizer.group("").resource("${resource}").check("bless").reason() == "never"`
    await bind(server, `${blessed('pods')} && !(${blessed('nodes')})`)
    expect(await create(server, 'a')).toBe(201)
  })
})

it('reports type errors in its expressions if the status controller runs', async () => {
  const server = newServer({ controllers: ['validatingadmissionpolicy-status'] })
  await bind(server, 'object.dat.a == "b"')
  const { status } = (await (await server.fetch(`${API}/validatingadmissionpolicies/p`)).json()) as { status: unknown }
  const warning = "/v1, Kind=ConfigMap: ERROR: <input>:1:7: undefined field 'dat'"
  expect(status).toEqual({
    observedGeneration: 1,
    typeChecking: {
      expressionWarnings: [{ fieldRef: 'spec.validations[0].expression', warning: expect.stringContaining(warning) }],
    },
  })
})
