// Tests an operator's upgrade: today's code first runs with a release's manifests, and then with today's applied over
// them.
import { dirname } from 'node:path'
import { rootCertificates } from 'node:tls'
import { describe, expect, it, onTestFinished } from 'vitest'
import * as extension from '../../../packages/client/src/extension.ts'
import { KubeClient, type KubeObject } from '../../../packages/client/src/index.ts'
import { resolveOperatorSettings } from '../../../packages/client/src/operator/options.ts'
import type { Deployment } from '../../../packages/client/src/types.ts'
import { createKubeServer } from '../../../packages/mock-server/src/index.ts'
import { backupOperator } from './operator.ts'
import { recordsOf, releasesWith } from './records.ts'

type Backup = KubeObject & { spec: object; status?: object }

const operator = backupOperator(extension)
const current = extension.operatorManifests(operator)
const metadata = { name: 'a' }

/** Applies each set of manifests in turn. Today's code serves the webhooks. */
async function install(...sets: extension.OperatorManifest[][]) {
  const server = createKubeServer({ webhookHandlers: { 'ops/backups': operator.webhooks } })
  onTestFinished(() => server.close())
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
  for (const set of sets) {
    const objects = set.filter(({ apiVersion }) => apiVersion !== 'cert-manager.io/v1')
    await kube.apply(objects, { fieldManager: 'kubectl' })
  }
  const namespace = 'default'
  return {
    v1: kube.resource<Backup>('example.com/v1', 'backups', { namespace }),
    v2: kube.resource<Backup>('example.com/v2', 'backups', { namespace }),
    configMaps: kube.resource('v1', 'configmaps', { namespace }),
  }
}

describe.each(releasesWith('manifests.jsonl'))("an operator's manifests of release %s", (release) => {
  const recorded = recordsOf<extension.OperatorManifest>(release, 'manifests.jsonl')

  describe.each([
    ["with today's image", [recorded]],
    ["after today's manifests are applied over them", [recorded, current]],
  ])('%s', (_, sets) => {
    it('convert and mutate a custom resource', async () => {
      const { v1, v2 } = await install(...sets)
      await v2.create({ metadata, spec: { keepDays: 7 } })
      expect(await v1.get('a')).toHaveProperty('spec', { days: 7, tier: 'cold' })
    })

    it('validate a custom resource', async () => {
      const { v2 } = await install(...sets)
      await expect(v2.create({ metadata, spec: { keepDays: 366 } })).rejects.toThrow('is kept too long')
    })

    it('validate a subresource', async () => {
      const { v1 } = await install(...sets)
      await v1.create({ metadata, spec: { days: 7 } })
      await expect(v1.status.patch('a', { status: { phase: 'Lost' } })).rejects.toThrow('has an unknown phase')
    })

    it('admit a valid built-in object', async () => {
      const { configMaps } = await install(...sets)
      await expect(configMaps.create({ metadata })).resolves.toMatchObject({ metadata })
    })

    it.each(['password', 'token'])('deny a built-in object with a %s', async (key) => {
      const { configMaps } = await install(...sets)
      await expect(configMaps.create({ metadata, data: { [key]: 'x' } })).rejects.toThrow(`has a ${key}`)
    })
  })

  it("can be applied again after the upgrade guide's step, if a CA injector owns a part of today's entries", async () => {
    const server = createKubeServer({ webhookHandlers: { 'ops/backups': operator.webhooks } })
    onTestFinished(() => server.close())
    const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
    const clientConfig = { caBundle: btoa(rootCertificates[0]!) }
    for (const object of current) {
      if (!('webhooks' in object)) continue
      const { apiVersion, kind, webhooks = [] } = object
      const { name } = object.metadata
      const configurations = kube.resource<typeof object>(apiVersion, `${kind.toLowerCase()}s`)
      await kube.apply(object, { fieldManager: 'kubectl' })
      const injected = {
        apiVersion,
        kind,
        metadata: { name },
        webhooks: webhooks.map((one) => ({ name: one.name, clientConfig })),
      }
      await kube.apply(injected, { fieldManager: 'injector' })

      const live = await configurations.get(name)
      await configurations.update({ ...live, webhooks: live.webhooks!.filter(({ rules }) => rules) })
      await kube.apply(
        recorded.filter((one) => one.kind === kind),
        { fieldManager: 'kubectl' },
      )
      expect((await configurations.get(name)).webhooks![0]).toMatchObject({ clientConfig })
    }
  })

  it("have no object that today's manifests would leave behind", () => {
    const idOf = ({ kind, metadata: { namespace, name } }: extension.OperatorManifest) => `${kind} ${namespace}/${name}`
    expect(current.map(idOf)).toEqual(expect.arrayContaining(recorded.map(idOf)))
  })

  it("fit runOperator's default port and certificate folder", () => {
    const deployment = recorded.find(({ kind }) => kind === 'Deployment') as Deployment
    const container = deployment.spec!.template.spec!.containers[0]!
    const { port, certFile } = resolveOperatorSettings({
      name: 'backups',
      webhooks: operator.webhooks,
      controllers: () => [],
    }).webhookServer!
    expect(container.ports).toContainEqual({ name: 'webhooks', containerPort: port })
    expect(container.volumeMounts).toMatchObject([{ mountPath: dirname(certFile) }])
  })
})
