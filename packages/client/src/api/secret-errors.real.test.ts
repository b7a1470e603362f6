// Every value in these tests contains one marker, which no error may show. With KUBE_API, they run against a real server.
import { inspect } from 'node:util'
import { create } from 'axios'
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../test/support/time-limits.ts'
import { settle } from '../../test/support/clusters/cluster.ts'
import { listen } from '../../test/support/http-front.ts'
import { statusResponse, stubClient } from '../../test/support/stubs/stub-client.ts'
import { startTableServer } from '../../test/support/clusters/table-server.ts'
import { attachDebugLog } from '../integrations/debug-log.ts'
import { triesOf } from '../failures/history.ts'
import type { ApplyError } from './apply/apply-manifests.ts'
import { diffManifests } from './apply/diff-manifests.ts'
import { KubeClient } from './kube-client.ts'
import type { KubeError } from './kube-error.ts'
import type { PatchType } from './resource/resource-client.ts'

const VALUE = 'hunter2hunter2'
const NUMBER = 73_519_246
const FORMS = ['hunter2', btoa(VALUE).slice(0, 12), Buffer.from('hunter2').toString('hex'), String(NUMBER)]
const STRICT = { fieldValidation: 'Strict', fieldManager: 'test' } as const
const TYPE = { apiVersion: 'v1', kind: 'Secret' }

const server = startTableServer()
const kube = server.client()
const secrets = kube.resource('v1', 'secrets', { namespace: 'default' })
afterAll(() => server.close())

async function createSecret(): Promise<string> {
  const stringData = { password: VALUE, config: `{"a":"]}${VALUE}"}\n` }
  // `kubectl apply` keeps the values in an annotation too.
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify({ stringData }) }
  return (await secrets.create({ metadata: { generateName: 'a-', annotations }, stringData })).metadata!.name!
}

/** Returns the error of a call, after checking everything that a logger could print of it. */
async function safeFailureOf<E = KubeError>(call: Promise<unknown>): Promise<E> {
  const error = await call.then(
    () => expect.unreachable('The call succeeded'),
    (failure: KubeError) => failure,
  )
  const everything = { depth: Infinity, showHidden: true, maxStringLength: Infinity, maxArrayLength: Infinity }
  const response = error.response as Response | undefined
  const body = response?.bodyUsed === false && (await response.text())
  const printed = [inspect(error, everything), JSON.stringify(error), body].join('\n')
  for (const form of FORMS) expect(printed).not.toContain(form)
  return error as E
}

describe.each<[string, object, RegExp]>([
  ['invalid base64', { data: { f: `${VALUE}!` } }, /illegal base64 data at input byte/],
  ['a number', { stringData: { f: NUMBER } }, /cannot unmarshal number|expected string|cannot convert/],
  [
    'a list of numbers',
    { data: { f: [NUMBER, 'a'] } },
    /cannot unmarshal|expected string|cannot (convert|restore)|unrecognized type/,
  ],
  [
    'an object',
    { stringData: { f: { nested: VALUE } } },
    /cannot unmarshal object|expected string|cannot convert|unrecognized type/,
  ],
  ['a string for a map', { stringData: `a}\n${VALUE}` }, /cannot unmarshal string|expected map|cannot restore/],
  ['an unknown field', { stringData: { f: VALUE }, strngData: { f: VALUE } }, /strngData/],
  ['an invalid key', { stringData: { 'a b': VALUE } }, /a valid config key/],
])('the error for %s', (_, fields, cause) => {
  const object = (name: string) => ({ ...TYPE, metadata: { name }, ...fields })
  const operations = Object.entries(fields).map(([key, value]) => ({ op: 'add', path: `/${key}`, value }))

  it.each<[string, (name: string) => Promise<unknown>]>([
    ['create', (name) => secrets.create(object(`${name}-new`), STRICT)],
    ['update', (name) => secrets.update(object(name), STRICT)],
    ['apply', (name) => secrets.apply(object(name), { ...STRICT, fieldManager: 'test' })],
    ['a merge patch', (name) => secrets.patch(name, fields, 'merge', STRICT)],
    ['a strategic patch', (name) => secrets.patch(name, fields, 'strategic', STRICT)],
    ['a JSON patch', (name) => secrets.patch(name, operations, 'json', STRICT)],
    [
      'a List',
      (name) =>
        kube.apply({ apiVersion: 'v1', kind: 'List', items: [object(name)] } as never, { fieldManager: 'test' }),
    ],
  ])('in %s has the cause but no value', async (_, call) => {
    expect((await safeFailureOf(call(await createSecret()))).message).toMatch(cause)
  })
})

it.each<[PatchType, unknown, string]>([
  ['strategic', { data: { $patch: 'other', f: VALUE } }, 'unknown patch type'],
  ['json', [{ op: 'copy', from: '/data/password', path: '/type' }], 'field is immutable'],
  ['json', [{ op: 'copy', from: '/data', path: '/type' }], 'cannot unmarshal object'],
  ['apply', `kind: Secret\nstringData:\n  f: *${VALUE}`, 'unknown anchor'],
  ['apply', `kind: Secret\nstringData:\n  f: !!int ${VALUE}`, 'cannot decode'],
  ['apply', `kind: Secret\nstringData:\n  f: {{${VALUE}}}`, 'invalid map key'],
])('the error for the %s patch %j has the cause but no value', async (type, patch, cause) => {
  expect((await safeFailureOf(secrets.patch(await createSecret(), patch, type, STRICT))).message).toContain(cause)
})

it.each([`{"stringData":{"f":"${VALUE}"`, `["${VALUE}"]`])('the error for the body %s has no value', async (body) => {
  const error = await safeFailureOf(kube.request({ method: 'POST', path: '/api/v1/namespaces/default/secrets', body }))
  expect(error.code).toBe(400)
})

it('keeps the code, the reason and the cause of a Status', async () => {
  const error = await safeFailureOf(secrets.patch(await createSecret(), { data: { f: 'not base64!' } }))
  const causes = [{ field: 'patch', message: 'Invalid value: REDACTED: illegal base64 data at input byte 3' }]
  expect(error).toMatchObject({ code: 422, reason: 'Invalid', status: { details: { causes } } })
})

it('redacts the error for a large Secret that needs many escapes', async () => {
  const annotations = { note: '"'.repeat(100_000) }
  const { metadata } = await secrets.create({
    metadata: { generateName: 'a-', annotations },
    stringData: { f: VALUE.repeat(10_000) },
  })
  const error = await safeFailureOf(secrets.patch(metadata!.name!, { data: { g: '!' } }))
  expect(error.message).toContain('illegal base64 data')
})

it('leaves the error of another kind as it is', async () => {
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const { metadata } = await maps.create({ metadata: { generateName: 'a-' }, data: { f: VALUE } })
  await expect(maps.patch(metadata!.name!, { binaryData: { g: '!' } })).rejects.toThrow(VALUE)
})

describe('an admission policy that quotes values', () => {
  /** Quotes the stored value in base64, and an annotation that stands for a webhook's decoding of the new value. */
  async function quoteValues(action: string): Promise<object> {
    const apiVersion = 'admissionregistration.k8s.io/v1'
    const metadata = { name: `quote-${await createSecret()}` }
    const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['secrets'] }]
    const matchConstraints = { resourceRules, objectSelector: { matchLabels: { policy: metadata.name } } }
    const messageExpression = "'too weak: ' + object.data.password + ', ' + object.metadata.annotations.decoded"
    const validations = [{ expression: 'false', messageExpression }]
    const binding = { policyName: metadata.name, validationActions: [action] }
    await kube.apply(
      [
        { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata, spec: { matchConstraints, validations } },
        { apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata, spec: binding },
      ] as never,
      { fieldManager: 'test' },
    )
    const decoded = `new ${VALUE}`
    return { metadata: { labels: { policy: metadata.name }, annotations: { decoded } }, data: { f: btoa(decoded) } }
  }
  // A real server takes a moment to load a policy.
  const LOADED = { timeout: WAIT_TIMEOUT_MS }

  it('denies without them', async () => {
    const [name, patch] = [await createSecret(), await quoteValues('Deny')]
    const error = await vi.waitFor(() => safeFailureOf(secrets.patch(name, patch, 'merge', { dryRun: 'All' })), LOADED)
    expect(error.message).toContain('too weak: REDACTED, REDACTED')
  })

  it('warns without them, in the event and in the debug log', async () => {
    const [name, patch] = [await createSecret(), await quoteValues('Warn')]
    const lines: string[] = []
    onTestFinished(attachDebugLog(kube.session, (line) => lines.push(line)))
    await vi.waitFor(async () => {
      await secrets.patch(name, patch, 'merge', { dryRun: 'All' })
      expect(lines).toContainEqual(expect.stringContaining('server warning'))
    }, LOADED)
    expect(lines).toContainEqual(expect.stringContaining('too weak: REDACTED, REDACTED'))
  })
})

describe('apply()', () => {
  it('keeps the Secrets of its error readable, but out of logs', async () => {
    const valid = { ...TYPE, metadata: { name: await createSecret() }, stringData: { f: VALUE } }
    const invalid = { ...valid, metadata: { name: 'Invalid' } }
    const { failures, applied } = await safeFailureOf<ApplyError>(
      kube.apply([valid, invalid], { fieldManager: 'test' }),
    )
    expect(failures[0]!.object).toBe(invalid)
    expect(applied).toMatchObject([{ data: { f: btoa(VALUE) } }])
  })

  const head = 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  f: '
  const json = JSON.stringify({ ...TYPE, metadata: { name: 'a' } })
  it.each([
    [`${head}*${VALUE}`, 'unknown anchor'],
    [`${head}!!int ${VALUE}`, 'cannot decode'],
    [`${head}{{${VALUE}}}`, 'invalid map key'],
    [`${head}a\n---\n${VALUE}`, 'document 2: expected an object'],
    [`${json}${json}{"stringData":{"f":${VALUE}}}`, 'document 3'],
  ])('quotes no value of the invalid manifest %j', async (text, cause) => {
    expect((await safeFailureOf(kube.apply(text, { fieldManager: 'test' }))).message).toContain(cause)
  })
})

describe("a gateway's error", () => {
  const echo = JSON.stringify({ metadata: {}, data: { f: btoa(VALUE) }, stringData: { g: VALUE } })
  it.each([echo, `Refused: ${echo}`, `Refused: ${echo.slice(0, -5)}`, JSON.stringify({ error: `Refused: ${echo}` })])(
    'has no value if it is %s',
    async (text) => {
      const stub = stubClient(() => new Response(text, { status: 400 }))
      expect((await safeFailureOf(stub.kube.resource('v1', 'secrets').in('a').patch('a', {}))).code).toBe(400)
    },
  )

  it('keeps its attempts and its headers', async () => {
    const stub = stubClient(() => statusResponse(503))
    const error = await settle(stub.clock, safeFailureOf(stub.kube.resource('v1', 'secrets').in('a').get('a')))
    expect(triesOf(error)).toHaveLength(stub.requests.length)
    expect((error.response as Response).headers.get('content-type')).toBe('application/json')
  })
})

it('redacts an error from a server behind the proxy of another', async () => {
  const prefix = '/apis/cluster.karmada.io/v1alpha1/clusters/m1/proxy'
  const message = `Invalid value: "{\\"data\\":{\\"password\\":\\"${btoa(VALUE)}\\"}}": illegal base64 data`
  const proxied = new KubeClient({
    baseURL: `https://hub${prefix}`,
    fetch: async () => statusResponse(422, { message }),
  })
  await safeFailureOf(proxied.resource('v1', 'secrets', { namespace: 'default' }).patch('a', { data: { f: '!' } }))
})

it("keeps a Secret out of axios's network error", async () => {
  const { url, close } = await listen(() => Promise.reject(new Error('reset')))
  onTestFinished(close)
  const viaAxios = new KubeClient({ axios: create({ baseURL: url, adapter: 'http' }) }).resource('v1', 'secrets')
  const error = await safeFailureOf(
    viaAxios.in('default').create({ metadata: { name: 'a' }, stringData: { f: VALUE } }),
  )
  expect(error).toMatchObject({ code: 'ECONNRESET' })
})

it('hides a Secret whose kind is misspelled, and lets a program replace it', async () => {
  const secret = { ...TYPE, kind: 'secret', metadata: { name: 'a' }, data: { f: btoa(VALUE) } }
  const { failures } = await safeFailureOf<ApplyError>(kube.apply([secret], { fieldManager: 'test' }))
  expect(Object.assign(failures[0]!, { object: TYPE }).object).toBe(TYPE)
})

it("keeps the transport's response if it quotes nothing", async () => {
  const response = statusResponse(404, { message: 'secrets "a" not found' })
  const stubbed = stubClient(() => response).kube.resource('v1', 'secrets', { namespace: 'default' })
  expect(await stubbed.get('a').catch((error) => error.response)).toBe(response)
})

describe.each([undefined, null, '', NaN])('the lines of a private key as keys with the value %s', (value) => {
  const lines = [`MIIE+${VALUE.repeat(4)}/A`, `Qk${VALUE.repeat(4)}`, 'hunter2/A', '-----END PRIVATE KEY-----']
  const stringData = Object.fromEntries(lines.map((line) => [line, value as string]))

  it('appear in no warning or error', async () => {
    const warn = vi.fn()
    const own = server.client({ warn }).resource('v1', 'secrets', { namespace: 'default' })
    await safeFailureOf(own.create({ metadata: { name: 'split' }, stringData: { ...stringData, 'not valid': '' } }))
    expect(warn.mock.calls.join()).not.toContain('hunter2')
  })

  it('appear in no diff', async () => {
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'new' } }
    const secret = { ...TYPE, metadata: { name: 'split', namespace: 'new' }, stringData }
    const diffs = diffManifests(server.client({ warn() {} }), [namespace, secret], { fieldManager: 'test' })
    // NaN is refused, so the result is the error's message.
    expect(JSON.stringify(await (Number.isNaN(value) ? diffs.catch(String) : diffs))).not.toContain('hunter2')
  })
})

// Only the first line and the padded last line have a value, so JSON omits the lines that look like a private key.
describe('an env file with a private key, split at each line break and "="', () => {
  const secretOf = (name: string, lastLine: string) => {
    const lines = ['KEY="-----BEGIN PRIVATE KEY-----', 'aB3+'.repeat(16), lastLine, '-----END PRIVATE KEY-----"']
    const stringData: Record<string, string> = Object.fromEntries(lines.map((line) => line.split('=')))
    return { ...TYPE, metadata: { name, namespace: 'default' }, stringData }
  }

  it('has its last line in no error', async () => {
    const failure = server.client({ warn() {} }).apply(secretOf('env-error', 'hunter2+Ab=='), { fieldManager: 'test' })
    await expect(failure).rejects.toThrow('data[REDACTED]: Invalid value: "REDACTED"')
  })

  it('has its last line in no diff', async () => {
    const diffs = await diffManifests(server.client({ warn() {} }), secretOf('env-diff', 'hunter2xAb=='), {
      fieldManager: 'test',
    })
    expect(diffs[0]!.diff).not.toContain('hunter2')
  })

  it('causes a warning, because the server accepts the incomplete key', async () => {
    const warn = vi.fn()
    await server.client({ warn }).apply(secretOf('env-warning', 'hunter2xAb=='), { fieldManager: 'test' })
    expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('only the first line of a private key'))
  })

  it('has its last line in no output of the diff that corrects it', async () => {
    const warn = vi.fn()
    const secret = secretOf('env-corrected', 'hunter2xAb==')
    await server.client({ warn() {} }).apply(secret, { fieldManager: 'test' })
    const corrected = { ...secret, stringData: { KEY: 'whole' } }
    const diffs = await diffManifests(server.client({ warn }), corrected, { fieldManager: 'test' })
    expect(warn.mock.calls.join()).not.toContain('hunter2')
    expect(diffs[0]!.diff).not.toContain('hunter2')
  })

  it('is not confused with a whole key', async () => {
    const warn = vi.fn()
    const stringData = { KEY: '-----BEGIN PRIVATE KEY-----\naB3+\n-----END PRIVATE KEY-----\n' }
    const secret = { ...secretOf('env-whole', ''), stringData }
    const diffs = await diffManifests(server.client({ warn }), secret, { fieldManager: 'test' })
    expect(diffs[0]!.diff).toContain('KEY: "***"')
    expect(warn).not.toHaveBeenCalled()
  })
})
