// The reviews and messages are those of kube-apiserver for the same requests.
import { expect, it, onTestFinished } from 'vitest'
import { createKubeServer, type KubeServer } from '../../server/kube-server.ts'
import type { AdmissionResponse, AdmissionReview } from '../resources/webhook-target.ts'

const POD = '/api/v1/namespaces/default/pods/a'
const apiVersion = 'admissionregistration.k8s.io/v1'
const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CONNECT'], resources: ['*/*'] }
const DENY = { allowed: false, status: { code: 403, message: 'no' } }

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
])('an exec goes on if the webhook %s', async (_, response, hook) => {
  const { server } = await start(response, hook)
  const body = await (await server.fetch(`${POD}/exec?command=ls`)).json()
  expect(body).toMatchObject({ code: 400, message: 'pod a does not have a host assigned' })
})

it('a mutating webhook changes the options', async () => {
  const patch = btoa(JSON.stringify([{ op: 'add', path: '/container', value: 'zz' }]))
  const { server } = await start({ patchType: 'JSONPatch', patch }, { kind: 'Mutating' })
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
