// Every function of `@freshread/client/extension` throws for an unknown option, at any depth.
import { createKubeServer } from '@freshread/mock-server'
import { expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import * as extension from '../extension.ts'
import { KubeClient } from '../index.ts'

const names = { group: 'example.com', kind: 'App', plural: 'apps' }
const spec = z.object({ size: z.int() })
const App = extension.defineResource({ ...names, versions: { v1: { spec } } })
const pods = { apiVersion: 'v1', resource: 'pods' } as const
const copy = (object: object): object => object

function newClient(): KubeClient {
  const server = createKubeServer()
  onTestFinished(() => server.close())
  return new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
}

const withVersion = (version: object): unknown =>
  extension.defineResource({
    ...names,
    storage: 'v1',
    versions: { v1: { spec, status: spec }, v2: { spec, status: spec, ...version } },
  } as never)
const webhook = (options: object): unknown => extension.admissionWebhook({ for: pods, validate() {}, ...options })
const manifests = (options: object): unknown =>
  extension.operatorManifests({ name: 'a', namespace: 'ops', createNamespace: true, image: 'a:1', ...options })

/** Each call passes `extra` among otherwise valid options. The first word is the export. */
const CALLS: Readonly<Record<string, (extra: object) => unknown>> = {
  defineResource: (extra) => extension.defineResource({ ...names, versions: { v1: { spec } }, ...extra }),
  'defineResource version': withVersion,
  'defineResource convert': (extra) => withVersion({ convert: { toStorage: copy, fromStorage: copy, ...extra } }),
  'defineResource columns': (extra) =>
    withVersion({ columns: [{ name: 'A', type: 'string', jsonPath: '.a', ...extra }] }),
  'defineResource validations': (extra) => withVersion({ validations: [{ rule: 'true', ...extra }] }),
  'defineResource scale': (extra) =>
    withVersion({ scale: { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size', ...extra } }),
  'defineResource client': (extra) => App.client(newClient(), extra),
  checkConversions: (extra) => extension.checkConversions(App, [{ spec: { size: 1 } }], extra),
  migrateStorage: (extra) => extension.migrateStorage(newClient(), App, extra),
  admissionWebhook: webhook,
  'admissionWebhook for': (extra) => webhook({ for: { ...pods, ...extra } }),
  'admissionWebhook namespaceSelector': (extra) => webhook({ namespaceSelector: extra }),
  'admissionWebhook objectSelector': (extra) => webhook({ objectSelector: extra }),
  'admissionWebhook matchExpressions': (extra) =>
    webhook({ objectSelector: { matchExpressions: [{ key: 'a', operator: 'Exists', ...extra }] } }),
  'admissionWebhook matchConditions': (extra) =>
    webhook({ matchConditions: [{ name: 'a', expression: 'true', ...extra }] }),
  operatorManifests: manifests,
  'operatorManifests inactiveWebhooks': (extra) => manifests({ inactiveWebhooks: extra }),
  'operatorManifests rules': (extra) =>
    manifests({ rules: [{ apiGroups: [''], resources: ['secrets'], verbs: ['get'], ...extra }] }),
}

const WITHOUT_OPTIONS = ['builtIn']

test('the table names each function of the entry point', () => {
  const listed = [...Object.keys(CALLS).map((title) => title.split(' ')[0]), ...WITHOUT_OPTIONS]
  expect(new Set(listed)).toEqual(new Set(Object.keys(extension)))
})

test.each(Object.entries(CALLS))('%s throws for an unknown option', async (_, call) => {
  await expect(async () => call({ xyzzy: 1 })).rejects.toMatchObject({
    name: 'TypeError',
    message: expect.stringMatching(/: unknown option "xyzzy"; the options are \w+/),
  })
})
