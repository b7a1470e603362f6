import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { KubeClient } from '../../index.ts'
import { resolveOperatorSettings } from '../../operator/options.ts'
import type { CustomResourceDefinition, LabelSelector, PolicyRule } from '../../types.ts'
import { defineResource } from '../resource/define-resource.ts'
import { admissionWebhook } from '../webhooks/admission.ts'
import type { Webhook } from '../webhooks/webhook.ts'
import type { OperatorManifest } from './manifest.ts'
import { operatorManifests } from './operator-manifests.ts'
import type { OperatorManifestsOptions } from './options.ts'

const OPERATOR = { name: 'widgets', namespace: 'ops', createNamespace: true, image: 'widgets:1' }
const NAME_LABEL = 'kubernetes.io/metadata.name'
const fetch = async (): Promise<Response> => new Response()

function resource(group = 'example.com', isConverted = false): { crd: CustomResourceDefinition } {
  const clientConfig = { service: { namespace: 'default', name: 'placeholder' } }
  const conversion = { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig } }
  const spec = {
    group,
    scope: 'Namespaced',
    names: { kind: 'Widget', plural: 'widgets' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    ...(isConverted && { conversion }),
  }
  return { crd: { metadata: { name: `widgets.${group}`, annotations: { team: 'a' } }, spec } }
}

function admission(
  type: 'mutating' | 'validating',
  group: string,
  plural: string,
  namespaceSelector?: LabelSelector,
): Webhook {
  const webhook = {
    name: `${type}.${plural}.example.com`,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    rules: [{ apiGroups: [group], apiVersions: ['v1'], resources: [plural], operations: ['CREATE'] }],
    ...(namespaceSelector && { namespaceSelector }),
  }
  return { path: `/${type}/${plural}`, fetch, registration: { type, webhook } }
}

const conversion: Webhook = {
  path: '/convert',
  fetch,
  registration: { type: 'conversion', crd: 'widgets.example.com' },
}
const everything = (): OperatorManifestsOptions => ({
  ...OPERATOR,
  resources: [resource('example.com', true)],
  webhooks: [admission('validating', 'example.com', 'widgets'), conversion, admission('mutating', '', 'pods')],
  rules: [{ apiGroups: ['example.com'], resources: ['widgets'], verbs: ['get'] }],
})

function find<Kind extends OperatorManifest['kind']>(
  kind: Kind,
  options: Partial<OperatorManifestsOptions> = everything(),
) {
  const manifests = operatorManifests({ ...OPERATOR, ...options })
  return manifests.find((object) => object.kind === kind) as Extract<OperatorManifest, { kind: Kind }> | undefined
}

async function install(options: OperatorManifestsOptions) {
  // No path is served, as when the operator is down.
  const server = createKubeServer({ webhookHandlers: { [`${options.namespace}/${options.name}`]: [] } })
  onTestFinished(() => server.close())
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, waitForServerMs: 0 })
  const objects = operatorManifests(options).filter(({ apiVersion }) => apiVersion !== 'cert-manager.io/v1')
  for (const object of objects) await kube.apply(object, { fieldManager: 'test' })
  return kube
}

test('returns the objects in the order in which to apply them', () => {
  expect(operatorManifests(everything()).map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toEqual([
    'Namespace ops',
    'CustomResourceDefinition widgets.example.com',
    'ServiceAccount widgets',
    'Role widgets-election',
    'RoleBinding widgets-election',
    'ClusterRole widgets.ops',
    'ClusterRoleBinding widgets.ops',
    'Issuer widgets',
    'Certificate widgets',
    'Service widgets',
    'Deployment widgets',
    'MutatingWebhookConfiguration widgets.ops',
    'ValidatingWebhookConfiguration widgets.ops',
  ])
})

test('without webhooks, there is no Service, certificate or volume', () => {
  const kinds = operatorManifests(OPERATOR).map(({ kind }) => kind)
  expect(kinds).toEqual(['Namespace', 'ServiceAccount', 'Role', 'RoleBinding', 'Deployment'])
  expect(find('Deployment', {})?.spec.template.spec?.volumes).toBeUndefined()
})

test('the server accepts the objects, even with the longest names', async () => {
  const [name, namespace] = ['a'.repeat(63), '1'.repeat(63)]
  const kube = await install({ ...everything(), name, namespace })
  expect(await kube.resource('v1', 'services', { namespace }).get(name)).toMatchObject({ spec: { type: 'ClusterIP' } })
})

test('the pods meet the restricted Pod Security Standard', async () => {
  const kube = await install(everything())
  const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' }
  await kube.resource('v1', 'namespaces').patch('ops', { metadata: { labels } })
  const pod = { metadata: { name: 'operator' }, spec: find('Deployment')!.spec.template.spec! }
  await expect(kube.resource('v1', 'pods').in('ops').create(pod)).resolves.toMatchObject({ kind: 'Pod' })
})

test('no object is shared, so an edit changes one place and leaves the options alone', () => {
  const options = everything()
  const seen = new Set<unknown>()
  const shared: unknown[] = []
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return
    if (seen.has(value)) shared.push(value)
    seen.add(value)
    Object.values(value).forEach(visit)
  }
  visit([options, operatorManifests(options), operatorManifests(options)])
  expect(shared).toEqual([])
})

describe('the Namespace', () => {
  test('has no labels that would affect other pods', () => {
    expect(find('Namespace')?.metadata).toEqual({ name: 'ops' })
  })

  test.each([
    { namespace: 'default', createNamespace: undefined },
    { namespace: 'kube-system', createNamespace: undefined },
    { namespace: 'widgets', createNamespace: false },
    { namespace: 'kube-public', createNamespace: true },
    { createNamespace: false },
  ])('is left out with %o', (options) => {
    expect(find('Namespace', options)).toBeUndefined()
  })

  test.each(['widgets', 'widgets-system'])('is included by default if it is called %s', (namespace) => {
    expect(find('Namespace', { namespace, createNamespace: undefined })?.metadata).toEqual({ name: namespace })
  })

  test.each(['ops', 'widgets-prod', 'other-system', 'kube'])(
    'needs createNamespace if it is called %s',
    (namespace) => {
      expect(() => operatorManifests({ ...OPERATOR, namespace, createNamespace: undefined })).toThrow(
        `"createNamespace" is required for the namespace "${namespace}"`,
      )
    },
  )
})

describe('webhooks', () => {
  const service = { namespace: 'ops', name: 'widgets', port: 443 }
  const injection = { 'cert-manager.io/inject-ca-from': 'ops/widgets' }

  test('a CRD converts through the Service, and keeps its annotations', () => {
    const crd = find('CustomResourceDefinition')
    expect(crd?.spec.conversion?.webhook?.clientConfig).toEqual({ service: { ...service, path: '/convert' } })
    expect(crd?.metadata.annotations).toEqual({ team: 'a', ...injection })
  })

  test('a CRD without conversion gets no CA', () => {
    expect(find('CustomResourceDefinition', { resources: [resource()] })?.metadata.annotations).toEqual({ team: 'a' })
  })

  test.each([
    ['MutatingWebhookConfiguration', '/mutating/pods'],
    ['ValidatingWebhookConfiguration', '/validating/widgets'],
  ] as const)('the %s calls the Service', (kind, path) => {
    expect(find(kind)).toMatchObject({
      metadata: { annotations: injection },
      webhooks: [{ clientConfig: { service: { ...service, path } }, rules: [{ scope: '*' }] }],
    })
  })

  test("the Service and the volume fit runOperator's defaults", () => {
    const { port, certFile } = resolveOperatorSettings({
      name: 'widgets',
      webhooks: [conversion],
      controllers: () => [],
    }).webhookServer!
    const { ports, volumeMounts } = find('Deployment')!.spec.template.spec!.containers[0]!
    expect(ports).toContainEqual({ name: find('Service')?.spec?.ports?.[0]?.targetPort, containerPort: port })
    expect(`${volumeMounts?.[0]?.mountPath}/tls.crt`).toBe(certFile)
  })

  test("the pods mount the Secret of a certificate for the Service's name", () => {
    const secretName = find('Deployment')?.spec.template.spec?.volumes?.[0]?.secret?.secretName
    const issuerRef = { kind: 'Issuer', name: 'widgets' }
    expect(find('Certificate')?.spec).toEqual({ dnsNames: ['widgets.ops.svc'], issuerRef, secretName })
  })
})

describe('for the next release', () => {
  const names = { group: 'example.com', kind: 'Disk', plural: 'disks' }
  const version = { spec: z.object({}) }
  const define = (storage: string, ...others: string[]) =>
    defineResource({
      ...names,
      storage,
      versions: Object.fromEntries([storage, ...others].map((name) => [name, version])),
    })
  const entries = (Disk: ReturnType<typeof define>, options = {}, more = {}) =>
    find('ValidatingWebhookConfiguration', {
      resources: [Disk],
      webhooks: [admissionWebhook({ for: Disk, ...options })],
      ...more,
    })!.webhooks!.map(({ name, rules }) => (rules ? name : `(${name})`))

  test.each([
    [['v1alpha1'], []],
    [['v1'], ['v1alpha1', 'v1beta1']],
    [['v2'], ['v1alpha1', 'v1beta1', 'v1', 'v2alpha1', 'v2beta1']],
    [
      ['v1', 'v2alpha2'],
      ['v1alpha1', 'v1beta1', 'v2alpha1', 'v2alpha2'],
    ],
    [['v20240101'], []],
  ])('the versions %j have inactive entries beside that of 0.1.0', ([storage, ...others], inactive) => {
    expect(entries(define(storage!, ...others))).toEqual([
      `validate.disks.${storage}.example.com`,
      ...inactive.map((name) => `(validate.disks.${name}.example.com)`),
    ])
  })

  test('a webhook for a subresource has them too', () => {
    expect(entries(define('v2'), { subresource: 'status' })).toContain('(validate.status.disks.v1.example.com)')
  })

  test('inactiveWebhooks adds the names that are not in use', () => {
    const inactiveWebhooks = { validating: ['a.example.com', 'b.example.com'], mutating: ['c.example.com'] }
    expect(entries(define('v1alpha1'), { name: 'a.example.com' }, { inactiveWebhooks })).toEqual([
      'a.example.com',
      '(validate.disks.v1alpha1.example.com)',
      '(b.example.com)',
    ])
  })

  test('inactiveWebhooks alone keeps the certificate and the configuration', () => {
    const kinds = operatorManifests({ ...OPERATOR, inactiveWebhooks: { mutating: ['a.example.com'] } }).map(
      ({ kind }) => kind,
    )
    expect(kinds).toEqual(expect.arrayContaining(['Certificate', 'MutatingWebhookConfiguration']))
  })

  test('inactiveWebhooks takes only names', () => {
    expect(() => operatorManifests({ ...OPERATOR, inactiveWebhooks: { mutating: ['limits'] } })).toThrow(
      'inactiveWebhooks: option "mutating"',
    )
  })

  test('a CRD with one version keeps the strategy that allows a caBundle', () => {
    expect(find('CustomResourceDefinition', { resources: [define('v2')] })?.spec.conversion?.strategy).toBe('Webhook')
  })

  test('the first version of an operator without webhooks keeps its plain CRD', () => {
    expect(
      find('CustomResourceDefinition', { resources: [define('v1')], webhooks: [] })?.spec.conversion,
    ).toBeUndefined()
  })

  test('versions with the same schemas need no webhook', () => {
    expect(find('CustomResourceDefinition', { resources: [define('v2', 'v1')] })?.spec.conversion).toBeUndefined()
  })

  test('the operator may read only its own CRDs and configurations', () => {
    expect(find('ClusterRole')?.rules?.slice(1)).toMatchObject([
      { resources: ['customresourcedefinitions'], resourceNames: ['widgets.example.com'], verbs: ['get'] },
      { apiGroups: ['admissionregistration.k8s.io'], resourceNames: ['widgets.ops'], verbs: ['get'] },
    ])
  })
})

describe('excluded namespaces', () => {
  const notIn = (...values: string[]) => ({ key: NAME_LABEL, operator: 'NotIn', values })
  const selectorOf = (webhook: Webhook, options: Partial<OperatorManifestsOptions> = {}) =>
    find('ValidatingWebhookConfiguration', { ...options, webhooks: [webhook] })?.webhooks?.[0]?.namespaceSelector
  const pods = (selector?: LabelSelector) => admission('validating', '', 'pods', selector)

  test.each(['', 'apps', 'networking.k8s.io', '*', 'cert-manager.io'])('apply to the group "%s"', (group) => {
    expect(selectorOf(admission('validating', group, 'things'))).toEqual({
      matchExpressions: [notIn('ops', 'kube-system')],
    })
  })

  test.each(['example.com', 'cluster.x-k8s.io', 'own.k8s.io'])('do not apply to the custom group "%s"', (group) => {
    expect(
      selectorOf(admission('validating', group, 'widgets'), { resources: [resource('own.k8s.io')] }),
    ).toBeUndefined()
  })

  test("are added to the webhook's own selector", () => {
    const [matchLabels, exists] = [{ team: 'a' }, { key: 'tier', operator: 'Exists' }]
    expect(selectorOf(pods({ matchLabels, matchExpressions: [exists] }))).toEqual({
      matchLabels,
      matchExpressions: [exists, notIn('ops', 'kube-system')],
    })
  })

  test.each<LabelSelector>([
    { matchLabels: { [NAME_LABEL]: 'ops' } },
    { matchExpressions: [{ key: NAME_LABEL, operator: 'In', values: ['ops', 'shop'] }] },
  ])('leave out a namespace that the selector names: %j', (selector) => {
    expect(selectorOf(pods(selector))?.matchExpressions?.at(-1)).toEqual(notIn('kube-system'))
  })

  test('are dropped if the selector names them all', () => {
    const selector = { matchLabels: { [NAME_LABEL]: 'kube-system' } }
    expect(selectorOf(pods(selector), { namespace: 'kube-system' })).toEqual(selector)
  })

  test("let the operator's Namespace and pods be created while its webhooks are down", async () => {
    const kube = await install({
      ...OPERATOR,
      webhooks: [pods(), admission('validating', '', 'namespaces')],
    })
    const pod = { metadata: { name: 'a' }, spec: { containers: [{ name: 'a', image: 'a' }] } }
    const create = (namespace: string) => kube.resource('v1', 'pods', { namespace }).create(pod)
    const createNamespace = (name: string) => kube.resource('v1', 'namespaces').create({ metadata: { name } })
    await expect(create('ops')).resolves.toMatchObject({ kind: 'Pod' })
    await expect(create('default')).rejects.toThrow('failed calling webhook')
    await expect(createNamespace('ops')).rejects.toThrow('already exists')
    await expect(createNamespace('shop')).rejects.toThrow('failed calling webhook')
  })
})

describe('rules', () => {
  const leases = (...verbs: string[]) => ({ apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs })
  const jobs = { apiGroups: ['batch'], resources: ['jobs'], verbs: ['create'] }
  const health = { nonResourceURLs: ['/healthz'], verbs: ['get'] }

  test("the election's Role is in the operator's namespace", () => {
    expect(find('Role', {})).toMatchObject({
      metadata: { namespace: 'ops' },
      rules: [leases('get', 'create', 'update', 'patch')],
    })
  })

  test.each<[string, PolicyRule[], PolicyRule[] | undefined]>([
    ['keeps other rules', [jobs, leases('create', 'get', 'update'), health], [jobs, health]],
    ['is left out if only the election has rules', [leases('get', 'patch')], undefined],
    ['keeps a view of Leases', [leases('create', 'get', 'list', 'update', 'watch')], [leases('get', 'list', 'watch')]],
    [
      'keeps the other groups and resources of a rule',
      [{ apiGroups: ['', 'coordination.k8s.io'], resources: ['leases', 'events'], verbs: ['create'] }],
      [
        { apiGroups: [''], resources: ['leases', 'events'], verbs: ['create'] },
        { apiGroups: ['coordination.k8s.io'], resources: ['events'], verbs: ['create'] },
      ],
    ],
  ])('the ClusterRole %s', (_, rules, expected) => {
    expect(find('ClusterRole', { rules })?.rules).toEqual(expected)
  })

  test.each([
    ['RoleBinding', { kind: 'Role', name: 'widgets-election' }],
    ['ClusterRoleBinding', { kind: 'ClusterRole', name: 'widgets.ops' }],
  ] as const)('the %s names the service account', (kind, roleRef) => {
    expect(find(kind)).toMatchObject({
      roleRef,
      subjects: [{ kind: 'ServiceAccount', name: 'widgets', namespace: 'ops' }],
    })
  })
})

test.each<[object, string]>([
  [{ webhooks: [] }, 'widgets.example.com has conversion functions; add Widget.conversionWebhook to "webhooks"'],
  [{ resources: [] }, 'the conversion webhook of widgets.example.com; add that resource to "resources"'],
  [{ webhooks: [conversion, conversion] }, 'two webhooks have the path /convert'],
  [{ resources: [resource(), resource()] }, '"resources" has the CRD widgets.example.com twice'],
  [{ resources: [resource().crd] }, 'option "resources[0]" must be a result of defineResource()'],
  [{ webhooks: [conversion, undefined] }, 'option "webhooks[1]" must be a result of admissionWebhook()'],
  [{ rules: { default: [] } }, 'option "rules" must be an array'],
  [
    { rules: [{ resources: ['pods'], verbs: ['get'] }] },
    'option "rules[0]" must be a rule with the arrays verbs, apiGroups',
  ],
  [{ name: 'my.operator' }, 'option "name" must be up to 63'],
  [{ name: '1st' }, 'starting with a letter'],
  [{ name: 'a'.repeat(64) }, 'option "name" must be'],
  [{ namespace: 'Ops' }, 'option "namespace" must be'],
  [{ image: 'widgets:1\n' }, 'option "image" must be'],
  [{ image: undefined }, 'option "image" is required'],
  [{ webhook: [] }, 'unknown option "webhook"; did you mean "webhooks"?'],
])('refuses invalid options (%#)', (change, message) => {
  expect(() => operatorManifests({ ...everything(), ...change })).toThrow(message)
})
