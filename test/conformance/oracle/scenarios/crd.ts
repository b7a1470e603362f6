import type { Scenario } from '../../engine/scenario.ts'
import { ns, get, post, del, patch, watch, collect, TABLE } from '../../engine/steps.ts'

const crd = (plural: string, kind: string, extra: object = {}, v: object = {}): object => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.gold.example.com` },
  spec: {
    group: 'gold.example.com',
    scope: 'Namespaced',
    names: { plural, singular: kind.toLowerCase(), kind, listKind: `${kind}List`, shortNames: [plural.slice(0, 2)] },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: {
              spec: {
                type: 'object',
                required: ['size'],
                properties: {
                  size: { type: 'integer', minimum: 1, maximum: 10 },
                  color: { type: 'string', enum: ['red', 'blue'], default: 'red' },
                  tags: { type: 'array', items: { type: 'string' }, maxItems: 3 },
                  free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
                  port: { 'x-kubernetes-int-or-string': true },
                },
              },
              status: { type: 'object', properties: { ready: { type: 'boolean' }, replicas: { type: 'integer' } } },
            },
          },
        },
        subresources: { status: {}, scale: { specReplicasPath: '.spec.size', statusReplicasPath: '.status.replicas' } },
        additionalPrinterColumns: [
          { name: 'Size', type: 'integer', jsonPath: '.spec.size' },
          { name: 'Color', type: 'string', jsonPath: '.spec.color', priority: 1 },
          { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
        ],
        ...v,
      },
    ],
    ...extra,
  },
})
const P = (n: string, plural: string): string => `/apis/gold.example.com/v1/namespaces/${n}/${plural}`
const cr = (kind: string, name: string, spec: unknown, extra: object = {}): object => ({
  apiVersion: 'gold.example.com/v1',
  kind,
  metadata: { name },
  spec,
  ...extra,
})

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'

const tightSchema = (rule?: string): object => {
  const text = { type: 'string', ...(rule !== undefined && { 'x-kubernetes-validations': [{ rule }] }) }
  const tags = { type: 'array', items: { type: 'string' }, default: [] }
  return { type: 'object', properties: { spec: { type: 'object', properties: { color: text, size: text, tags } } } }
}

const wrapSchema = {
  type: 'object',
  properties: {
    spec: {
      type: 'object',
      properties: {
        object: {
          type: 'object',
          'x-kubernetes-embedded-resource': true,
          'x-kubernetes-preserve-unknown-fields': true,
        },
      },
    },
  },
}

const owner = { apiVersion: 'v1', kind: 'ConfigMap', name: 'a', uid: 'u' }

/** Valid and invalid `metadata` values for an embedded object, by case name. */
const embeddedMetadata: Readonly<Record<string, unknown>> = {
  none: null,
  empty: {},
  text: 'x',
  list: [],
  full: {
    name: 'a',
    namespace: 'b',
    labels: { a: 'b' },
    annotations: { 'x.y/z': 'v' },
    finalizers: ['x.y/z'],
    ownerReferences: [owner],
    generation: 3,
    creationTimestamp: '2020-01-01T01:00:00+01:00',
  },
  'name-number': { name: 1 },
  'name-slash': { name: 'a/b' },
  'name-dots': { name: '..' },
  'generate-name-slash': { generateName: 'a/' },
  'namespace-upper': { namespace: 'Not_Good' },
  'unknown-field': { color: 'red', labels: { a: 'b' } },
  'zero-values': { name: '', labels: {}, finalizers: [], generation: 0, deletionGracePeriodSeconds: 0 },
  'null-values': { name: null, labels: { a: null }, finalizers: null },
  'label-key': { labels: { 'a b': 'c' } },
  'label-value': { labels: { a: 'not good' } },
  'label-number': { labels: { a: 1 } },
  'annotation-key': { annotations: { 'A/b/c': 'd' } },
  'annotation-upper': { annotations: { 'X.Y/z': 'd' } },
  'time-february': { creationTimestamp: '2020-02-31T00:00:00Z' },
  'time-fraction': { creationTimestamp: '2020-02-01T00:00:00.999Z' },
  'time-plain': { creationTimestamp: 'yesterday' },
  'time-number': { creationTimestamp: 5 },
  'deletion-time-null': { deletionTimestamp: null, creationTimestamp: null },
  'generation-negative': { generation: -1 },
  'generation-fraction': { generation: 1.5 },
  'generation-text': { generation: '1' },
  'finalizer-space': { finalizers: ['bad finalizer'] },
  'finalizer-plain': { finalizers: ['plain'] },
  'finalizers-both': { finalizers: ['orphan', 'foregroundDeletion'] },
  'finalizers-text': { finalizers: 'x.y/z' },
  'owner-without-uid': { ownerReferences: [{ ...owner, uid: '' }] },
  'owner-without-all': { ownerReferences: [{}] },
  'owner-event': { ownerReferences: [{ ...owner, kind: 'Event' }] },
  'owner-unknown-field': { ownerReferences: [{ ...owner, color: 'red' }] },
  'owner-two-controllers': {
    ownerReferences: [
      { ...owner, controller: true },
      { ...owner, uid: 'v', name: 'b', controller: true },
    ],
  },
  'managed-fields': { managedFields: [{ manager: 'a', operation: 'Replace', fieldsType: 'V0' }] },
  'self-link': { selfLink: '/a', resourceVersion: 'x', uid: 'u' },
}

const embeddedTypes: Readonly<Record<string, unknown>> = {
  'no-type': {},
  'empty-type': { apiVersion: '', kind: '' },
  'wrong-type': { apiVersion: 1, kind: 2 },
  'slashes-in-version': { apiVersion: 'a/b/c', kind: 'Any' },
  'kind-with-space': { apiVersion: 'v1', kind: 'Not Any' },
}

const scenarios: readonly Scenario[] = [
  {
    name: 'crd-lifecycle',
    steps: [
      ns('g-crd'),
      get('before', P('g-crd', 'gizmos')),
      post('create-crd', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', crd('gizmos', 'Gizmo')),
      { sleep: 2500 },
      get('crd', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/gizmos.gold.example.com'),
      get('discovery', '/apis/gold.example.com/v1'),
      get('group', '/apis/gold.example.com'),
      post(
        'create',
        P('g-crd', 'gizmos'),
        cr(
          'Gizmo',
          'g',
          { size: 3, unknown: 'dropped', free: { any: { thing: 1 } }, port: '80' },
          { status: { ready: true } },
        ),
      ),
      get('get', `${P('g-crd', 'gizmos')}/g`),
      get('list', P('g-crd', 'gizmos')),
      get('table', P('g-crd', 'gizmos'), { headers: TABLE }),
      post(
        'invalid',
        P('g-crd', 'gizmos'),
        cr('Gizmo', 'bad', { size: 99, color: 'green', tags: ['a', 'b', 'c', 'd'] }),
      ),
      post('missing-required', P('g-crd', 'gizmos'), cr('Gizmo', 'bad', {})),
      post('wrong-type', P('g-crd', 'gizmos'), cr('Gizmo', 'bad', { size: 'three' })),
      post(
        'strict-unknown',
        `${P('g-crd', 'gizmos')}?fieldValidation=Strict`,
        cr('Gizmo', 'bad', { size: 3, unknown: 1 }),
      ),
      patch('merge', `${P('g-crd', 'gizmos')}/g`, 'merge', { spec: { size: 4, tags: ['x'] } }),
      patch('strategic-unsupported', `${P('g-crd', 'gizmos')}/g`, 'strategic', { spec: { size: 4 } }),
      patch('status', `${P('g-crd', 'gizmos')}/g/status`, 'merge', {
        status: { ready: true, replicas: 4 },
        spec: { size: 9 },
      }),
      get('scale', `${P('g-crd', 'gizmos')}/g/scale`),
      patch('scale-patch', `${P('g-crd', 'gizmos')}/g/scale`, 'merge', { spec: { replicas: 6 } }),
      patch(
        'apply',
        `${P('g-crd', 'gizmos')}/ap?fieldManager=m1`,
        'apply',
        cr('Gizmo', 'ap', { size: 2, tags: ['a', 'b'] }),
      ),
      patch('apply2', `${P('g-crd', 'gizmos')}/ap?fieldManager=m2`, 'apply', cr('Gizmo', 'ap', { size: 5 })),
      watch('w', `${P('g-crd', 'gizmos')}?watch=true&resourceVersion=0`),
      { sleep: 300 },
      del('del-g', `${P('g-crd', 'gizmos')}/g`),
      collect('w', { quietMs: 500, keepOpen: true }),
      get('generation', `${P('g-crd', 'gizmos')}/ap`),
      del('delete-crd', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/gizmos.gold.example.com'),
      { sleep: 3000 },
      get('after', P('g-crd', 'gizmos')),
    ],
  },
  {
    name: 'crd-invalid',
    steps: [
      post('bad-name', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
        ...crd('widgets', 'Widget'),
        metadata: { name: 'wrong.gold.example.com' },
      }),
      post('no-schema', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'noschemas.gold.example.com' },
        spec: {
          group: 'gold.example.com',
          scope: 'Namespaced',
          names: { plural: 'noschemas', kind: 'NoSchema' },
          versions: [{ name: 'v1', served: true, storage: true }],
        },
      }),
      post('no-storage', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'nostores.gold.example.com' },
        spec: {
          group: 'gold.example.com',
          scope: 'Namespaced',
          names: { plural: 'nostores', kind: 'NoStore' },
          versions: [{ name: 'v1', served: true, storage: false, schema: { openAPIV3Schema: { type: 'object' } } }],
        },
      }),
    ],
  },
  {
    name: 'crd-versions',
    steps: [
      ns('g-crv'),
      post('crd', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'multis.gold.example.com' },
        spec: {
          group: 'gold.example.com',
          scope: 'Namespaced',
          names: { plural: 'multis', kind: 'Multi' },
          versions: [
            {
              name: 'v1',
              served: true,
              storage: true,
              schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
            },
            {
              name: 'v1beta1',
              served: true,
              storage: false,
              schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
            },
            { name: 'v1alpha1', served: false, storage: false, schema: { openAPIV3Schema: { type: 'object' } } },
          ],
        },
      }),
      { sleep: 2500 },
      post('create', P('g-crv', 'multis'), {
        apiVersion: 'gold.example.com/v1',
        kind: 'Multi',
        metadata: { name: 'm' },
        spec: { a: 1 },
      }),
      get('as-beta', '/apis/gold.example.com/v1beta1/namespaces/g-crv/multis/m'),
      get('as-alpha', '/apis/gold.example.com/v1alpha1/namespaces/g-crv/multis/m'),
      get('group', '/apis/gold.example.com'),
      watch('w', '/apis/gold.example.com/v1beta1/namespaces/g-crv/multis?watch=true&resourceVersion=0'),
      collect('w', { count: 1 }),
    ],
  },
  {
    name: 'crd-cel',
    steps: [
      ns('g-cel'),
      post('crd', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'cels.gold.example.com' },
        spec: {
          group: 'gold.example.com',
          scope: 'Namespaced',
          names: { plural: 'cels', kind: 'Cel' },
          versions: [
            {
              name: 'v1',
              served: true,
              storage: true,
              selectableFields: [{ jsonPath: '.spec.color' }],
              schema: {
                openAPIV3Schema: {
                  type: 'object',
                  properties: {
                    spec: {
                      type: 'object',
                      'x-kubernetes-validations': [
                        { rule: 'self.min <= self.max', message: 'min must not exceed max' },
                      ],
                      properties: {
                        min: { type: 'integer' },
                        max: { type: 'integer' },
                        color: { type: 'string' },
                        name: {
                          type: 'string',
                          'x-kubernetes-validations': [{ rule: 'self == oldSelf', message: 'name is immutable' }],
                        },
                      },
                    },
                  },
                },
              },
            },
          ],
        },
      }),
      { sleep: 2500 },
      post('ok', P('g-cel', 'cels'), {
        apiVersion: 'gold.example.com/v1',
        kind: 'Cel',
        metadata: { name: 'a' },
        spec: { min: 1, max: 2, name: 'n', color: 'red' },
      }),
      post('bad', P('g-cel', 'cels'), {
        apiVersion: 'gold.example.com/v1',
        kind: 'Cel',
        metadata: { name: 'b' },
        spec: { min: 5, max: 2 },
      }),
      patch('immutable', `${P('g-cel', 'cels')}/a`, 'merge', { spec: { name: 'other' } }),
      get('selectable', `${P('g-cel', 'cels')}?fieldSelector=spec.color%3Dred`),
      get('selectable-none', `${P('g-cel', 'cels')}?fieldSelector=spec.color%3Dblue`),
      get('not-selectable', `${P('g-cel', 'cels')}?fieldSelector=spec.min%3D1`),
    ],
  },
  {
    name: 'crd-embedded-metadata',
    about: 'Metadata of an embedded resource is read and checked as that of every object.',
    steps: [
      ns('g-em'),
      post(
        'definition',
        '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
        crd('wraps', 'Wrap', {}, { schema: { openAPIV3Schema: wrapSchema }, subresources: {} }),
      ),
      { sleep: 2500 },
      ...Object.entries(embeddedMetadata).flatMap(([id, metadata]) => [
        post(id, P('g-em', 'wraps'), cr('Wrap', id, { object: { apiVersion: 'v1', kind: 'Any', metadata } })),
        post(
          `${id}-strict`,
          `${P('g-em', 'wraps')}?fieldValidation=Strict&dryRun=All`,
          cr('Wrap', `${id}-strict`, { object: { apiVersion: 'v1', kind: 'Any', metadata } }),
        ),
      ]),
      ...Object.entries(embeddedTypes).map(([id, object]) => post(id, P('g-em', 'wraps'), cr('Wrap', id, { object }))),
    ],
  },
  {
    name: 'crd-tightened',
    about: 'A default may be an empty list; what broke no rule before is warned of, even where an update is refused.',
    steps: [
      ns('g-ti'),
      post(
        'definition',
        DEFINITIONS,
        crd('tights', 'Tight', {}, { schema: { openAPIV3Schema: tightSchema() }, subresources: {} }),
      ),
      { sleep: 2500 },
      post('create', P('g-ti', 'tights'), cr('Tight', 'a', { color: 'red', size: 'big' })),
      patch('tighten', `${DEFINITIONS}/tights.gold.example.com`, 'json', [
        { op: 'replace', path: '/spec/versions/0/schema/openAPIV3Schema', value: tightSchema("self == 'blue'") },
      ]),
      { sleep: 2500 },
      patch('refused', `${P('g-ti', 'tights')}/a`, 'merge', { spec: { size: 'small' } }),
      patch('accepted', `${P('g-ti', 'tights')}/a`, 'merge', { spec: { size: 'blue' } }),
    ],
  },
  {
    name: 'crd-while-frozen',
    about: 'A definition is served once the caches have heard of it.',
    steps: [
      ns('g-fr'),
      { control: 'freeze' },
      post(
        'definition',
        '/apis/apiextensions.k8s.io/v1/customresourcedefinitions',
        crd('colds', 'Cold', {}, { subresources: {} }),
      ),
      { sleep: 500 },
      get('definition-as-created', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/colds.gold.example.com'),
      get('no-list', P('g-fr', 'colds')),
      get('no-discovery', '/apis/gold.example.com/v1'),
      post('no-create', P('g-fr', 'colds'), cr('Cold', 'a', { size: 1 })),
      { control: 'thaw' },
      { sleep: 2500 },
      post('create', P('g-fr', 'colds'), cr('Cold', 'a', { size: 1 })),
      { sleep: 500 },
      get('list', P('g-fr', 'colds')),
    ],
  },
  {
    name: 'crd-cel-type-cost',
    steps: Object.entries({
      equal: 'type(self.a) == type(self.b)',
      different: 'type(self.a) != type(self.b)',
      named: 'type(self.a) == string',
      listed: 'type(self.a) in [int, string]',
      optional: 'optional.of(type(self.a)) == optional.of(type(self.b))',
      values: 'self.a == self.b',
    }).flatMap(([id, rule]) => {
      const either = { 'x-kubernetes-int-or-string': true }
      const pair = { type: 'object', properties: { a: either, b: either }, 'x-kubernetes-validations': [{ rule }] }
      return Object.entries({ one: pair, many: { type: 'array', items: pair } }).map(([count, spec]) => {
        const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } }
        return post(`${id}-${count}`, `${DEFINITIONS}?dryRun=All`, crd('pairs', 'Pair', {}, { schema }))
      })
    }),
  },
  {
    name: 'crd-delete-collection',
    steps: [
      ns('g-dc'),
      post('crd', DEFINITIONS, crd('swepts', 'Swept')),
      { sleep: 2500 },
      post('create', P('g-dc', 'swepts'), {
        ...cr('Swept', 'a', { size: 1 }),
        metadata: { name: 'a', finalizers: ['example.com/keep'] },
      }),
      del('delete-collection', `${DEFINITIONS}?fieldSelector=metadata.name%3Dswepts.gold.example.com`),
      { sleep: 1500 },
      get('crd-is-gone', `${DEFINITIONS}/swepts.gold.example.com`),
      post('crd-again', DEFINITIONS, crd('swepts', 'Swept')),
      { sleep: 2500 },
      get('object-is-back', `${P('g-dc', 'swepts')}/a`),
    ],
  },
]

/** Gives each scenario its own API group, so that their CRDs do not collide. */
export default scenarios.map((scenario, i) => {
  const text = JSON.stringify(scenario).replaceAll('gold.example.com', `gold${i + 1}.example.com`)
  return JSON.parse(text) as Scenario
})
