// Mutations that set a field to null or add an unknown one. Admission runs after pruning, so both reach validation.
import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { ADMISSION, mutating, only, patching, rule, settled, webhook, webhooks } from '../policies.ts'
import { del, get, patch, post, put } from '../../engine/steps.ts'

const GROUP = 'stable.example.com'
const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'

const text = { type: 'string' }
const object = (properties: object, more: object = {}): object => ({ type: 'object', properties, ...more })

const schema = (more: object = {}): object => ({
  openAPIV3Schema: object({
    spec: object(
      {
        plain: text,
        required: text,
        nullable: { ...text, nullable: true },
        defaulted: { ...text, default: 'default' },
        both: { ...text, nullable: true, default: 'default' },
        nested: object({ plain: text }),
        list: { type: 'array', items: text },
        map: { type: 'object', additionalProperties: text },
        free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
        single: object({ plain: text }, { maxProperties: 1 }),
        embedded: object({ plain: text }, { 'x-kubernetes-embedded-resource': true }),
        ...more,
      },
      { required: ['required'] },
    ),
    status: object({ plain: text }),
  }),
})

const versions = (more?: object): object[] =>
  ['v1', 'v2'].map((name) => ({
    name,
    served: true,
    storage: name === 'v1',
    subresources: { status: {} },
    schema: schema(more),
  }))

const crd = post('crd', CRDS, {
  metadata: { name: `things.${GROUP}` },
  spec: { group: GROUP, names: { plural: 'things', kind: 'Thing' }, scope: 'Namespaced', versions: versions() },
})

/** Maps the label that selects a mutation to the dotted path and the value that the mutation sets. */
type Mutations = Readonly<Record<string, readonly [path: string, value: unknown]>>

const SPEC_MUTATIONS: Mutations = {
  'null-plain': ['spec.plain', null],
  'null-nullable': ['spec.nullable', null],
  'null-defaulted': ['spec.defaulted', null],
  'unknown-spec': ['spec.unknown', 'x'],
}

const CUSTOM_MUTATIONS: Mutations = {
  ...SPEC_MUTATIONS,
  'null-required': ['spec.required', null],
  'null-both': ['spec.both', null],
  'null-object': ['spec.nested', null],
  'null-list': ['spec.list', null],
  'null-item': ['spec.list.0', null],
  'null-entry': ['spec.map.key', null],
  'null-free': ['spec.free.key', null],
  'null-spec': ['spec', null],
  'null-status': ['status', null],
  'null-in-status': ['status', { plain: null }],
  'null-annotations': ['metadata.annotations', null],
  'null-label': ['metadata.labels.key', null],
  'null-unknown': ['spec.unknown', null],
  'unknown-root': ['unknown', 'x'],
  'unknown-nested': ['spec.nested.unknown', { key: 'x' }],
  'unknown-free': ['spec.free.unknown', 'x'],
  'unknown-counted': ['spec.single.unknown', 'x'],
  'unknown-status': ['status', { unknown: 'x' }],
  'unknown-metadata': ['metadata.unknown', 'x'],
  'unknown-embedded': ['spec.embedded.metadata.unknown', 'x'],
}

/** Metadata that a server accepts, but reads back in another form. */
const RAW_METADATA: Mutations = {
  'null-annotations': ['metadata.annotations', null],
  'empty-annotations': ['metadata.annotations', {}],
  'null-label': ['metadata.labels.key', null],
  'null-finalizer': ['metadata.finalizers', [null]],
  'unknown-metadata': ['metadata.unknown', 'x'],
}

const INVALID_METADATA: Mutations = {
  'null-owner': ['metadata.ownerReferences', [null]],
  'number-annotation': ['metadata.annotations', { key: 1 }],
  'string-finalizers': ['metadata.finalizers', 'x'],
  'null-metadata': ['metadata', null],
  'null-kind': ['kind', null],
  'number-kind': ['kind', 1],
  'embedded-number-label': ['spec.embedded.metadata.labels', { key: 1 }],
  'embedded-number-kind': ['spec.embedded.kind', 1],
}

const NULL_BYTES: Mutations = {
  'null-binary': ['binaryData', { key: null }],
  'null-data': ['data.key', null],
}

const BUILT_IN_MUTATIONS: Mutations = {
  'null-plain': ['spec.minReadySeconds', null],
  'null-defaulted': ['spec.replicas', null],
  'null-required': ['spec.selector', null],
  'null-object': ['spec.strategy', null],
  'null-list': ['spec.template.spec.containers', null],
  'null-item': ['spec.template.spec.containers.0', null],
  'null-entry': ['spec.template.metadata.labels.key', null],
  'null-spec': ['spec', null],
  'null-status': ['status', null],
  'null-annotations': ['metadata.annotations', null],
  'null-label': ['metadata.labels.key', null],
  'null-unknown': ['spec.unknown', null],
  'unknown-root': ['unknown', 'x'],
  'unknown-spec': ['spec.unknown', 'x'],
  'unknown-metadata': ['metadata.unknown', 'x'],
}

interface Target {
  readonly path: string
  readonly content: object
}

const things = (version: string): Target => ({
  path: `/apis/${GROUP}/${version}/namespaces/default/things`,
  content: {
    apiVersion: `${GROUP}/${version}`,
    kind: 'Thing',
    spec: {
      plain: 'a',
      required: 'a',
      nullable: 'a',
      defaulted: 'a',
      both: 'a',
      nested: { plain: 'a' },
      list: ['a'],
      map: { key: 'a' },
      free: { key: 'a' },
      single: { plain: 'a' },
      embedded: { apiVersion: 'v1', kind: 'Part', metadata: { name: 'a' } },
    },
  },
})

const deployments: Target = {
  path: '/apis/apps/v1/namespaces/default/deployments',
  content: {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    spec: {
      replicas: 2,
      minReadySeconds: 5,
      strategy: { type: 'Recreate' },
      selector: { matchLabels: { a: 'b' } },
      template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'a', image: 'a' }] } },
    },
  },
}

const [configMaps, secrets] = ['ConfigMap', 'Secret'].map((kind) => ({
  path: `/api/v1/namespaces/default/${kind.toLowerCase()}s`,
  content: { apiVersion: 'v1', kind, data: { other: 'YQ==' } },
})) as [Target, Target]

const WRITES = { operations: ['CREATE', 'UPDATE'], resources: ['*/*'] }

const hooks = (mutations: Mutations, apiVersions = ['*']): RequestStep =>
  webhooks(
    'Mutating',
    'all',
    ...Object.entries(mutations).map(([name, [path, value]]) =>
      webhook(name, `add/${path}/${encodeURIComponent(JSON.stringify(value))}`, {
        rules: [rule({ ...WRITES, apiVersions })],
        ...only(name),
      }),
    ),
  )

const policies = (mutations: Mutations): RequestStep[] =>
  Object.entries(mutations).flatMap(([name, [path, value]]) => {
    const operation = `JSONPatch{op: 'add', path: '/${path.replaceAll('.', '/')}', value: ${JSON.stringify(value)}}`
    return mutating(name, {
      rules: [rule({ ...WRITES, apiGroups: [GROUP], resources: ['things'] })],
      spec: { mutations: [patching(`[${operation}]`)] },
      binding: { matchResources: only(name) },
    })
  })

/** A create, an update and a patch that changes nothing by itself. The label `for` turns the mutation on. */
function commonWrites({ path, content }: Target, name: string): RequestStep[] {
  const labels = { for: name }
  const resourceVersion = `\${${name}-before:metadata.resourceVersion}`
  return [
    post(`${name}-create`, path, { ...content, metadata: { name: `${name}-new`, labels } }),
    post(`${name}-before`, path, { ...content, metadata: { name } }),
    put(`${name}-update`, `${path}/${name}`, { ...content, metadata: { name, labels, resourceVersion } }),
    patch(`${name}-again`, `${path}/${name}`, 'merge', { metadata: { labels } }),
  ]
}

function otherWrites({ path, content }: Target, name: string): RequestStep[] {
  const labels = { for: name }
  const applied = { ...content, metadata: { name: `${name}-applied`, labels } }
  return [
    post(`${name}-dry`, `${path}?dryRun=All&fieldValidation=Strict`, applied),
    patch(`${name}-apply`, `${path}/${name}-applied?fieldManager=me`, 'apply', applied),
    patch(`${name}-reapply`, `${path}/${name}-applied?fieldManager=me&force=true`, 'apply', applied),
    patch(`${name}-status`, `${path}/${name}/status`, 'merge', { metadata: { labels }, status: { plain: 'a' } }),
    get(`${name}-get`, `${path}/${name}`),
  ]
}

const writes = (target: Target, mutations: Mutations): RequestStep[] =>
  Object.keys(mutations).flatMap((name) => commonWrites(target, name))

/** Writes an object repeatedly. The later patches are no-ops, so any change comes from the mutation. */
function rewrites({ path, content }: Target, name: string): RequestStep[] {
  const labels = { for: name }
  const one = `${path}/${name}`
  return [
    post(`${name}-dry`, `${path}?dryRun=All`, { ...content, metadata: { name, labels } }),
    post(`${name}-create`, path, { ...content, metadata: { name: `${name}-new`, labels } }),
    post(`${name}-before`, path, { ...content, metadata: { name } }),
    patch(`${name}-patch`, one, 'merge', { metadata: { labels } }),
    patch(`${name}-again`, one, 'merge', {}),
    get(`${name}-get`, one),
  ]
}

const statusWrite = ({ path }: Target, name: string): RequestStep =>
  patch(`${name}-status`, `${path}/${name}/status`, 'merge', {
    metadata: { labels: { for: name } },
    status: { plain: 'a' },
  })

/**
 * Sends two empty patches after the webhook is removed. The first normalizes the stored value, and the second writes
 * nothing.
 */
const afterRemoval = ({ path }: Target, names: readonly string[]): RequestStep[] =>
  names.flatMap((name) => [1, 2].map((count) => patch(`${name}-unmutated-${count}`, `${path}/${name}`, 'merge', {})))

const REMOVED = [del('remove-hooks', `${ADMISSION}/mutatingwebhookconfigurations/all`), settled]

/** Reports the mutated fields as the next webhook receives them. */
const observer = (kind: 'Mutating' | 'Validating', ...paths: readonly string[]): RequestStep =>
  webhooks(
    kind,
    `observer-${kind.toLowerCase()}`,
    webhook('observer', `fields/${kind}/${paths.join('/')}`, {
      rules: [rule(WRITES)],
      objectSelector: { matchExpressions: [{ key: 'for', operator: 'Exists' }] },
    }),
  )

const observers = (mutations: Mutations): RequestStep[] => {
  const paths = new Set(Object.values(mutations).map(([path]) => path))
  return [observer('Mutating', ...paths), observer('Validating', ...paths)]
}

const metadataWrites = (target: Target, mutations: Mutations): RequestStep[] =>
  Object.keys(mutations).flatMap((name) => [...rewrites(target, name), statusWrite(target, name)])

const statusRemoval = [
  post('with-status', things('v1').path, { ...things('v1').content, metadata: { name: 'with-status' } }),
  ...[{ status: { plain: 'a' } }, { metadata: { labels: { for: 'null-status' } } }].map((change, index) =>
    patch(`with-status-${index}`, `${things('v1').path}/with-status/status`, 'merge', change),
  ),
]

/** Shows whether an unknown field was stored, by adding it to the schema. */
const revealed = [
  patch('crd-grows', `${CRDS}/things.${GROUP}`, 'merge', { spec: { versions: versions({ unknown: text }) } }),
  { sleep: 3000 },
  get('revealed', `${things('v1').path}/unknown-spec-new`),
]

const OTHER_WRITES = [...Object.keys(SPEC_MUTATIONS), 'null-status', 'null-in-status', 'unknown-status']

export default [
  {
    name: 'mutated-custom-resources',
    about: 'a webhook sets a field of a custom resource to null, or adds an unknown field',
    steps: [
      crd,
      hooks(CUSTOM_MUTATIONS),
      webhooks('Validating', 'all', webhook('show', 'show/seen', { rules: [rule(WRITES)], ...only('unknown-spec') })),
      settled,
      ...writes(things('v1'), CUSTOM_MUTATIONS),
      ...statusRemoval,
      ...OTHER_WRITES.flatMap((name) => otherWrites(things('v1'), name)),
      ...revealed,
    ],
  },
  {
    name: 'mutated-unstored-version',
    about: 'the same mutations, in a version that is not the storage version',
    steps: [crd, hooks(SPEC_MUTATIONS), settled, ...writes(things('v2'), SPEC_MUTATIONS), ...revealed],
  },
  {
    name: 'mutated-other-version',
    about: "the same mutations, by a webhook for a version that is not the request's",
    steps: [crd, hooks(SPEC_MUTATIONS, ['v2']), settled, ...writes(things('v1'), SPEC_MUTATIONS), ...revealed],
  },
  {
    name: 'mutated-by-policies',
    about: 'the same mutations, by a MutatingAdmissionPolicy',
    // Policies need the CRD's OpenAPI schema, which the server polls every five seconds.
    steps: [crd, ...policies(SPEC_MUTATIONS), { sleep: 10_000 }, ...writes(things('v1'), SPEC_MUTATIONS)],
  },
  {
    name: 'mutated-built-in-kinds',
    about: 'a webhook sets a field of a built-in kind to null, or adds an unknown field',
    steps: [hooks(BUILT_IN_MUTATIONS), settled, ...writes(deployments, BUILT_IN_MUTATIONS)],
  },
  {
    name: 'mutated-metadata',
    about: "a webhook's nulls and unknown fields in a custom resource's metadata are stored, and cleaned by each read",
    steps: [
      crd,
      hooks(RAW_METADATA),
      ...observers(RAW_METADATA),
      settled,
      ...metadataWrites(things('v1'), RAW_METADATA),
      ...Object.keys(RAW_METADATA).map((name) => patch(`${name}-last`, `${things('v1').path}/${name}`, 'merge', {})),
      get('selected', `${things('v1').path}?labelSelector=key%3D`),
      ...REMOVED,
      ...afterRemoval(things('v1'), Object.keys(RAW_METADATA)),
    ],
  },
  {
    name: 'mutated-metadata-unstored-version',
    about: 'the conversion to the storage version cleans the metadata before it is stored',
    steps: [crd, hooks(RAW_METADATA), settled, ...metadataWrites(things('v2'), RAW_METADATA)],
  },
  {
    name: 'mutated-invalid-metadata',
    about: "a webhook makes a custom resource's kind, metadata or embedded metadata invalid",
    steps: [
      crd,
      hooks(INVALID_METADATA),
      settled,
      ...metadataWrites(things('v1'), INVALID_METADATA),
      post('unmutated', things('v1').path, { ...things('v1').content, metadata: { name: 'unmutated' } }),
      patch('unmutated-status', `${things('v1').path}/unmutated/status`, 'merge', {
        metadata: { labels: { key: 'not valid' } },
        status: { plain: 'a' },
      }),
    ],
  },
  ...Object.entries({ 'config-map': configMaps, secret: secrets }).map(([kind, target]) => ({
    name: `mutated-${kind}-bytes`,
    about: 'a null in a map of bytes stays null until it is read from storage',
    steps: [
      hooks(NULL_BYTES),
      ...observers(NULL_BYTES),
      settled,
      ...Object.keys(NULL_BYTES).flatMap((name) => rewrites(target, name)),
      ...REMOVED,
      ...afterRemoval(target, Object.keys(NULL_BYTES)),
    ],
  })),
] satisfies readonly Scenario[]
