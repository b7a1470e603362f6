import { afterAll, afterEach, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { startWebhookCluster, uniqueName } from '../../../test/support/clusters/webhook-cluster.ts'
import { convertByReview } from '../../../test/support/reviews.ts'
import { admissionWebhook, defineResource } from '../../extension.ts'

const cluster = await startWebhookCluster()
afterEach(() => cluster.reset())
afterAll(() => cluster.close())

/** v1 loses an invalid duration, and cannot read a mirror that is not a URL. */
function defineBackup() {
  const timeout = z.string().refine((text) => /^\d{1,3}s$/.test(text), 'must be seconds, such as 30s')
  return defineResource({
    group: `${uniqueName()}.example.com`,
    kind: 'Backup',
    plural: 'backups',
    storage: 'v2',
    versions: {
      v1: {
        spec: z.object({ timeout, mirror: z.string() }),
        convert: {
          toStorage: ({ spec: { timeout: text, mirror } }) => ({
            spec: { seconds: text === undefined ? undefined : Number(text.replace(/s$/, '')) || 0, mirror },
          }),
          fromStorage: ({ spec: { seconds, mirror } }) => ({
            spec: {
              timeout: seconds === undefined ? undefined : `${seconds}s`,
              mirror: mirror && new URL(mirror).href,
            },
          }),
        },
      },
      v2: { spec: z.object({ seconds: z.int(), mirror: z.string() }) },
    },
  })
}

async function install(...webhooks: ('validate' | 'mutate')[]) {
  const resource = defineBackup()
  const mutate = ({ metadata }: { metadata: { labels?: object } }) => void (metadata.labels = { seen: 'true' })
  const admission = webhooks.map((type) => admissionWebhook({ for: resource, ...(type === 'mutate' && { mutate }) }))
  await cluster.install(resource.crd, [resource.conversionWebhook, ...admission])
  const inVersion = <V extends 'v1' | 'v2'>(version: V) =>
    resource.client(cluster.kube, { namespace: 'default', version })
  return { v1: inVersion('v1'), v2: inVersion('v2') }
}

const metadata = { name: 'a' }
const VALID = { timeout: '30s', mirror: 'https://mirror.test/' }

describe.each([[[]], [['validate']], [['mutate', 'validate']]] as Parameters<typeof install>[][])(
  'with the admission webhooks %j',
  (webhooks) => {
    it.each([
      [{ timeout: '30d' }, 'must be seconds'],
      [{ mirror: 'no URL' }, 'Invalid URL'],
    ])('a write of %j is refused, and the list stays readable', { timeout: 60_000 }, async (change, message) => {
      const { v1 } = await install(...webhooks)
      const spec = { ...VALID, ...change }
      await expect(v1.create({ metadata, spec })).rejects.toThrow(message)
      await v1.create({ metadata, spec: VALID })
      await expect(v1.patch('a', { spec })).rejects.toThrow(message)
      await expect(v1.apply({ metadata, spec }, { fieldManager: 'test', force: true })).rejects.toThrow(message)
      expect((await v1.list().all()).items).toMatchObject([{ spec: VALID }])
    })

    it("a server-side apply's partial objects convert", { timeout: 60_000 }, async () => {
      const { v1, v2 } = await install(...webhooks)
      await v1.apply({ metadata, spec: VALID }, { fieldManager: 'first' })
      await v2.apply({ metadata, spec: { seconds: 5 } }, { fieldManager: 'second', force: true })
      const applied = await v1.apply({ metadata, spec: { mirror: 'https://other.test/' } }, { fieldManager: 'first' })
      expect(applied.spec).toEqual({ timeout: '5s', mirror: 'https://other.test/' })
    })
  },
)

it(
  'a webhook refuses a write of the storage version that another version cannot read',
  { timeout: 60_000 },
  async () => {
    const { v2 } = await install('validate')
    await expect(v2.create({ metadata, spec: { seconds: 1, mirror: 'no URL' } })).rejects.toMatchObject({
      code: 422,
      message: expect.stringContaining('cannot be read as v1'),
    })
  },
)

it(
  'an object that fails a refinement only as v1 still accepts changes to its metadata',
  { timeout: 60_000 },
  async () => {
    const { v1, v2 } = await install('validate')
    await v2.create({ metadata, spec: { seconds: 5000, mirror: VALID.mirror } })
    expect(await v1.patch('a', { metadata: { labels: { a: 'b' } } })).toMatchObject({ spec: { timeout: '5000s' } })
  },
)

it.each([{ timeout: '30d' }, { mirror: 'no URL' }])(
  'an object with %j from an earlier storage version stays readable',
  async (change) => {
    const resource = defineBackup()
    const apiVersion = `${resource.group}/v1`
    const managedFields = [
      { apiVersion, time: new Date(Date.now() - 60_000).toISOString(), fieldsV1: { 'f:spec': {} } },
    ]
    const stored = {
      apiVersion,
      kind: 'Backup',
      metadata: { name: 'a', uid: '1', managedFields },
      spec: { ...VALID, ...change },
    }
    expect(await convertByReview(resource, stored, `${resource.group}/v2`)).toHaveProperty('spec.seconds')
  },
)
