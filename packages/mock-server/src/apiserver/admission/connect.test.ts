// The reviews and messages are those of kube-apiserver for the same requests.
import { expect, it, onTestFinished } from 'vitest'
import { startPod } from '../../../test/pod-streams.ts'
import { createKubeServer, type KubeServer } from '../../server/kube-server.ts'
import type { AdmissionResponse, AdmissionReview } from '../resources/webhook-target.ts'

const POD = '/api/v1/namespaces/default/pods/a'
const apiVersion = 'admissionregistration.k8s.io/v1'
const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CONNECT'], resources: ['*/*'] }
const DENY = { allowed: false, status: { code: 403, message: 'no' } }

function setField(field: string, value: unknown): Partial<AdmissionResponse> {
  return { patchType: 'JSONPatch', patch: btoa(JSON.stringify([{ op: 'add', path: `/${field}`, value }])) }
}

function policyThatSets(field: string, expression: string): object {
  const jsonPatch = { expression: `[JSONPatch{op: "add", path: "/${field}", value: ${expression}}]` }
  return { mutations: [{ patchType: 'JSONPatch', jsonPatch }] }
}

function loadMutatingPolicy(server: KubeServer, spec: object): Promise<unknown> {
  const metadata = { name: 'p' }
  const matchConstraints = { resourceRules: [{ ...rule, operations: ['*'] }] }
  return server.load([
    {
      apiVersion,
      kind: 'MutatingAdmissionPolicy',
      metadata,
      spec: { matchConstraints, reinvocationPolicy: 'Never', ...spec },
    },
    { apiVersion, kind: 'MutatingAdmissionPolicyBinding', metadata, spec: { policyName: 'p' } },
  ])
}

async function start(
  response: Partial<AdmissionResponse>,
  { kind = 'Validating', ...hook }: Record<string, unknown> = {},
): Promise<{ server: KubeServer; reviews: AdmissionReview['request'][] }> {
  const reviews: AdmissionReview['request'][] = []
  const webhook = ({ request, ...review }: AdmissionReview): AdmissionReview => {
    reviews.push(request)
    return { ...review, response: { uid: request!.uid, allowed: true, ...response } }
  }
  const server = createKubeServer({ webhooks: { 'ns/svc': webhook } })
  onTestFinished(() => server.close())
  const clientConfig = { service: { namespace: 'ns', name: 'svc' } }
  const common = { name: 'h.example.com', clientConfig, sideEffects: 'None', admissionReviewVersions: ['v1'] }
  await server.load([
    { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { containers: [{ name: 'c', image: 'i' }] } },
    {
      apiVersion,
      kind: `${String(kind)}WebhookConfiguration`,
      metadata: { name: 'h' },
      webhooks: [{ ...common, rules: [rule], ...hook }],
    },
  ])
  return { server, reviews }
}

it.each([
  [
    `${POD}/exec?command=ls&command=-l&stdout=true&stdin=0&tty=x&container=c`,
    { kind: 'PodExecOptions', stdout: true, tty: true, container: 'c', command: ['ls', '-l'] },
  ],
  ['/api/v1/namespaces/gone/pods/gone/exec', { kind: 'PodExecOptions', command: null }],
  [`${POD}/attach?stdin=1`, { kind: 'PodAttachOptions', stdin: true }],
  [`${POD}/portforward?ports=80,81&ports=82`, { kind: 'PodPortForwardOptions', ports: [80, 81, 82] }],
  [`${POD}/portforward?ports=0,080,65535`, { kind: 'PodPortForwardOptions', ports: [0, 80, 65_535] }],
  [`${POD}/portforward`, { kind: 'PodPortForwardOptions' }],
  [`${POD}/proxy/x/y?z=1`, { kind: 'PodProxyOptions', path: '/x/y' }],
  [`${POD}:80/proxy`, { kind: 'PodProxyOptions' }],
  ['/api/v1/namespaces/proxy/services/proxy/proxy/x', { kind: 'ServiceProxyOptions', path: '/x' }],
  ['/api/v1/nodes/n/proxy/x', { kind: 'NodeProxyOptions', path: '/x' }],
])('a webhook denies %s before its target is looked up', async (path, options) => {
  const { server, reviews } = await start(DENY)
  expect((await server.fetch(path)).status).toBe(403)
  const kind = { group: '', version: 'v1', kind: options.kind }
  expect(reviews).toMatchObject([{ operation: 'CONNECT', kind, requestKind: kind, oldObject: null, options: null }])
  expect(reviews[0]!.object).toEqual({ apiVersion: 'v1', ...options })
})

it.each([
  ['allows it', {}, {}],
  ['has rules for other operations', DENY, { rules: [{ ...rule, operations: ['CREATE'] }] }],
  ['has an objectSelector', DENY, { objectSelector: { matchExpressions: [{ key: 'q', operator: 'DoesNotExist' }] } }],
])('an exec proceeds if the webhook %s', async (_, response, hook) => {
  const { server } = await start(response, hook)
  const body = await (await server.fetch(`${POD}/exec?command=ls`)).json()
  expect(body).toMatchObject({ code: 400, message: 'pod a does not have a host assigned' })
})

it('a mutating webhook can change the container of an exec', async () => {
  const { server } = await start(setField('container', 'zz'), { kind: 'Mutating' })
  const body = await (await server.fetch(`${POD}/exec?command=ls`)).json()
  expect(body).toMatchObject({ code: 400, message: 'container zz is not valid for pod a' })
})

it.each([
  ['sh', 422],
  ['ls', 400],
])('under a policy against shells, an exec of %s gets %i', async (command, status) => {
  const { server } = await start({})
  const metadata = { name: 'p' }
  const validations = [{ expression: "object.command[0] != 'sh'" }]
  await server.load([
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicy',
      metadata,
      spec: { matchConstraints: { resourceRules: [rule] }, validations },
    },
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata,
      spec: { policyName: 'p', validationActions: ['Deny'] },
    },
  ])
  expect((await server.fetch(`${POD}/exec?command=${command}`)).status).toBe(status)
})

it.each([
  ['abc', '"abc": invalid syntax'],
  ['', '"": invalid syntax'],
  ['80,', '"": invalid syntax'],
  ['0x50', '"0x50": invalid syntax'],
  ['80&ports=-1', '"-1": invalid syntax'],
  ['65536', '"65536": value out of range'],
  ['99999x', '"99999x": value out of range'],
])('ports=%s is rejected before admission', async (ports, problem) => {
  const { server, reviews } = await start(DENY)
  const body = await (await server.fetch(`${POD}/portforward?ports=${ports}`)).json()
  expect(body).toMatchObject({ code: 400, message: `cannot convert to []int32: strconv.ParseUint: parsing ${problem}` })
  expect(reviews).toEqual([])
})

const INTERNAL = 'Internal error occurred: '
const wrongType = (given: string, field: string, type: string): string =>
  `${INTERNAL}json: cannot unmarshal ${given} into Go struct field ${field} of type ${type}`
const notRegistered = (kind: string, version: string): string =>
  `${INTERNAL}no kind "${kind}" is registered for version "${version}" in scheme "pkg/runtime/scheme.go:110"`

it.each([
  ['exec', 'command', 'sh', wrongType('string', 'PodExecOptions.command', '[]string')],
  ['exec', 'command', [1], wrongType('number', 'PodExecOptions.command', 'string')],
  ['exec', 'stdin', 'no', wrongType('string', 'PodExecOptions.stdin', 'bool')],
  ['attach', 'container', 5, wrongType('number', 'PodAttachOptions.container', 'string')],
  ['portforward', 'ports', [1.5], wrongType('number 1.5', 'PodPortForwardOptions.ports', 'int32')],
  ['proxy', 'path', 5, wrongType('number', 'PodProxyOptions.path', 'string')],
  ['exec', 'kind', 'Pod', 'converting (v1.Pod) to (core.PodExecOptions): unknown conversion'],
  ['exec', 'kind', 'PodAttachOptions', 'converting (v1.PodAttachOptions) to (core.PodExecOptions): unknown conversion'],
  ['exec', 'kind', 'Nope', notRegistered('Nope', 'v1')],
  ['exec', 'apiVersion', 'v2', notRegistered('PodExecOptions', 'v2')],
  ['exec', 'apiVersion', 'a/b/c', `${INTERNAL}unexpected GroupVersion string: a/b/c`],
])('%s fails if a webhook sets %s to %j', async (subresource, field, value, message) => {
  const { server } = await start(setField(field, value), { kind: 'Mutating' })
  expect(await (await server.fetch(`${POD}/${subresource}`)).json()).toMatchObject({ code: 500, message })
})

it.each([
  ['container', '"zz"', 400, 'container zz is not valid for pod a'],
  ['container', '5', 500, wrongType('number', 'PodAttachOptions.container', 'string')],
  ['foo', '1', 500, `${INTERNAL}strict decoding error: unknown field "foo"`],
  [
    'kind',
    '"PodExecOptions"',
    500,
    `${INTERNAL}failed to convert object: converting (v1.PodExecOptions) to (core.PodAttachOptions): unknown conversion`,
  ],
])('under a policy that sets %s to %s, an attach gets %i', async (field, expression, code, message) => {
  const { server } = await start({})
  await loadMutatingPolicy(server, policyThatSets(field, expression))
  expect(await (await server.fetch(`${POD}/attach`)).json()).toMatchObject({ code, message })
})

it.each([
  [
    'Fail',
    403,
    "policy 'p' with binding 'p' denied request: error applying patch: failed to convert patch object to typed object: no corresponding type for /v1, Kind=PodExecOptions",
  ],
  ['Ignore', 400, 'pod a does not have a host assigned'],
])('under an ApplyConfiguration with failurePolicy %s, an exec gets %i', async (failurePolicy, code, message) => {
  const { server } = await start({})
  const applyConfiguration = { expression: 'Object{metadata: Object.metadata{labels: {"a": "b"}}}' }
  await loadMutatingPolicy(server, {
    failurePolicy,
    mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration }],
  })
  expect(await (await server.fetch(`${POD}/exec?command=ls`)).json()).toMatchObject({ code, message })
})

it.each([
  ['/a%3Fb%23c?x=1', 'object.path', '/a%3Fb%23c?x=1'],
  ['/a%2Fb/%ff', 'object.path', '/a%2Fb/%ff'],
  ['/a?x=1', '"b?c#d/50% é/e:f/"', '/b%3Fc%23d/50%25%20%C3%A9/e:f/?x=1'],
])('a proxy request for %s whose path is set to %s reaches the pod as %s', async (path, expression, expected) => {
  const { kube } = await startPod(({ serve }) => serve(80, ({ url }) => new Response(url.replace(/^.*?\/\/[^/]+/, ''))))
  await loadMutatingPolicy(kube, policyThatSets('path', expression))
  expect(await (await kube.fetch(`${POD}/proxy${path}`)).text()).toBe(expected)
})
