import type { Scenario } from '../../engine/scenario.ts'
import { ns, cmBody, get, post, patch } from '../../engine/steps.ts'

const base = (n: string): string => `/api/v1/namespaces/${n}/configmaps`
const dep = (n: string): string => `/apis/apps/v1/namespaces/${n}/deployments`
const depBody = (name: string, extra: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    replicas: 2,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        containers: [
          {
            name: 'main',
            image: 'img:1',
            env: [
              { name: 'A', value: '1' },
              { name: 'B', value: '2' },
            ],
            ports: [{ containerPort: 80 }],
          },
          { name: 'side', image: 'side:1' },
        ],
      },
    },
    ...extra,
  },
})

export default [
  {
    name: 'patch-merge',
    steps: [
      ns('g-pm'),
      post('create', base('g-pm'), cmBody('a', { x: '1', y: '2' }, { labels: { l: '1' } })),
      patch('set', `${base('g-pm')}/a`, 'merge', { data: { z: '3' } }),
      patch('null-delete', `${base('g-pm')}/a`, 'merge', { data: { x: null } }),
      patch('null-map', `${base('g-pm')}/a`, 'merge', { data: null }),
      patch('noop', `${base('g-pm')}/a`, 'merge', {}),
      patch('with-rv-ok', `${base('g-pm')}/a`, 'merge', {
        metadata: { resourceVersion: '${noop:metadata.resourceVersion}' },
        data: { q: '1' },
      }),
      patch('with-rv-stale', `${base('g-pm')}/a`, 'merge', {
        metadata: { resourceVersion: '${create:metadata.resourceVersion}' },
        data: { q: '2' },
      }),
      patch('change-name', `${base('g-pm')}/a`, 'merge', { metadata: { name: 'b' } }),
      patch('change-ns', `${base('g-pm')}/a`, 'merge', { metadata: { namespace: 'other' } }),
      patch('change-uid', `${base('g-pm')}/a`, 'merge', { metadata: { uid: '00000000-0000-0000-0000-000000000000' } }),
      patch('change-kind', `${base('g-pm')}/a`, 'merge', { kind: 'Secret' }),
      patch('missing', `${base('g-pm')}/zzz`, 'merge', { data: { a: 'b' } }),
      {
        id: 'bad-json',
        method: 'PATCH',
        path: `${base('g-pm')}/a`,
        rawBody: '{',
        headers: { 'content-type': 'application/merge-patch+json' },
      },
      {
        id: 'array-body',
        method: 'PATCH',
        path: `${base('g-pm')}/a`,
        rawBody: '[]',
        headers: { 'content-type': 'application/merge-patch+json' },
      },
      patch('unsupported-type', `${base('g-pm')}/a`, 'none', { data: { a: 'b' } }),
      patch('type-error', `${base('g-pm')}/a`, 'merge', { data: { a: 5 } }),
      patch('proto', `${base('g-pm')}/a`, 'merge', { data: { constructor: 'c', prototype: 'p' } }),
      get('get', `${base('g-pm')}/a`),
    ],
  },
  {
    name: 'patch-json',
    steps: [
      ns('g-pj'),
      post('create', base('g-pj'), cmBody('a', { x: '1', 'a.b': '2' }, { annotations: { 'ex.com/k': 'v' } })),
      patch('add', `${base('g-pj')}/a`, 'json', [{ op: 'add', path: '/data/n', value: 'new' }]),
      patch('replace', `${base('g-pj')}/a`, 'json', [{ op: 'replace', path: '/data/x', value: '9' }]),
      patch('remove', `${base('g-pj')}/a`, 'json', [{ op: 'remove', path: '/data/n' }]),
      patch('escape', `${base('g-pj')}/a`, 'json', [
        { op: 'replace', path: '/metadata/annotations/ex.com~1k', value: 'v2' },
      ]),
      patch('test-ok', `${base('g-pj')}/a`, 'json', [
        { op: 'test', path: '/data/x', value: '9' },
        { op: 'replace', path: '/data/x', value: '10' },
      ]),
      patch('test-fail', `${base('g-pj')}/a`, 'json', [{ op: 'test', path: '/data/x', value: 'nope' }]),
      patch('move', `${base('g-pj')}/a`, 'json', [{ op: 'move', from: '/data/x', path: '/data/y' }]),
      patch('copy', `${base('g-pj')}/a`, 'json', [{ op: 'copy', from: '/data/y', path: '/data/yy' }]),
      patch('remove-missing', `${base('g-pj')}/a`, 'json', [{ op: 'remove', path: '/data/nope' }]),
      patch('replace-missing', `${base('g-pj')}/a`, 'json', [{ op: 'replace', path: '/data/nope', value: '1' }]),
      patch('add-deep-missing', `${base('g-pj')}/a`, 'json', [{ op: 'add', path: '/nope/deep', value: '1' }]),
      patch('bad-op', `${base('g-pj')}/a`, 'json', [{ op: 'frobnicate', path: '/data/x' }]),
      patch('not-array', `${base('g-pj')}/a`, 'json', { op: 'add', path: '/data/x', value: '1' }),
      patch('empty', `${base('g-pj')}/a`, 'json', []),
    ],
  },
  {
    name: 'patch-strategic',
    steps: [
      ns('g-ps'),
      post('create', dep('g-ps'), depBody('d')),
      patch('env-merge', `${dep('g-ps')}/d`, 'strategic', {
        spec: {
          template: {
            spec: {
              containers: [
                {
                  name: 'main',
                  env: [
                    { name: 'B', value: '22' },
                    { name: 'C', value: '3' },
                  ],
                },
              ],
            },
          },
        },
      }),
      patch('env-delete', `${dep('g-ps')}/d`, 'strategic', {
        spec: { template: { spec: { containers: [{ name: 'main', env: [{ name: 'A', $patch: 'delete' }] }] } } },
      }),
      patch('container-add', `${dep('g-ps')}/d`, 'strategic', {
        spec: { template: { spec: { containers: [{ name: 'third', image: 'third:1' }] } } },
      }),
      patch('container-delete', `${dep('g-ps')}/d`, 'strategic', {
        spec: { template: { spec: { containers: [{ name: 'side', $patch: 'delete' }] } } },
      }),
      patch('order', `${dep('g-ps')}/d`, 'strategic', {
        spec: {
          template: {
            spec: {
              '$setElementOrder/containers': [{ name: 'third' }, { name: 'main' }],
              containers: [{ name: 'third', image: 'third:2' }],
            },
          },
        },
      }),
      patch('replace-directive', `${dep('g-ps')}/d`, 'strategic', {
        spec: { template: { spec: { containers: [{ $patch: 'replace' }, { name: 'only', image: 'only:1' }] } } },
      }),
      patch('strategy-retain', `${dep('g-ps')}/d`, 'strategic', {
        spec: { strategy: { $retainKeys: ['type'], type: 'Recreate' } },
      }),
      patch('delete-from-primitive', `${dep('g-ps')}/d`, 'strategic', {
        metadata: { finalizers: ['ex.com/a', 'ex.com/b'] },
      }),
      patch('delete-from-primitive2', `${dep('g-ps')}/d`, 'strategic', {
        metadata: { '$deleteFromPrimitiveList/finalizers': ['ex.com/a'] },
      }),
      patch('fin-clear', `${dep('g-ps')}/d`, 'strategic', { metadata: { finalizers: null } }),
      patch('replicas', `${dep('g-ps')}/d`, 'strategic', { spec: { replicas: 5 } }),
      patch('bad-merge-key', `${dep('g-ps')}/d`, 'strategic', {
        spec: { template: { spec: { containers: [{ image: 'x' }] } } },
      }),
    ],
  },
  {
    name: 'patch-apply',
    steps: [
      ns('g-pa'),
      patch('create', `${base('g-pa')}/a?fieldManager=m1`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
        data: { x: '1', y: '2' },
      }),
      patch('same', `${base('g-pa')}/a?fieldManager=m1`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
        data: { x: '1', y: '2' },
      }),
      patch('drop-field', `${base('g-pa')}/a?fieldManager=m1`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
        data: { x: '1' },
      }),
      patch('second-manager', `${base('g-pa')}/a?fieldManager=m2`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
        data: { z: '9' },
      }),
      patch('conflict', `${base('g-pa')}/a?fieldManager=m2`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
        data: { x: 'other' },
      }),
      patch('force', `${base('g-pa')}/a?fieldManager=m2&force=true`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
        data: { x: 'other' },
      }),
      patch('shared', `${base('g-pa')}/a?fieldManager=m1`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
        data: { x: 'other' },
      }),
      patch('no-manager', `${base('g-pa')}/a`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
      }),
      patch('force-on-merge', `${base('g-pa')}/a?force=true`, 'merge', { data: { q: '1' } }),
      patch('update-takes', `${base('g-pa')}/a?fieldManager=editor`, 'merge', { data: { x: 'edited' } }),
      patch('conflict-with-update', `${base('g-pa')}/a?fieldManager=m2`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a' },
        data: { x: 'other' },
      }),
      patch('managed-set', `${base('g-pa')}/a?fieldManager=m1`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a', managedFields: [] },
      }),
      patch('name-mismatch', `${base('g-pa')}/a?fieldManager=m1`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'b' },
      }),
      patch('with-rv', `${base('g-pa')}/a?fieldManager=m1`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'a', resourceVersion: '${create:metadata.resourceVersion}' },
        data: { x: '5' },
      }),
      {
        id: 'yaml',
        method: 'PATCH',
        path: `${base('g-pa')}/y?fieldManager=m1`,
        headers: { 'content-type': 'application/apply-patch+yaml' },
        rawBody:
          'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: y\n  labels:\n    a: b\ndata:\n  k: |\n    multi\n    line\n',
      },
      patch('uid-precondition', `${base('g-pa')}/new?fieldManager=m1`, 'apply', {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'new', uid: '00000000-0000-0000-0000-000000000000' },
      }),
      get('get', `${base('g-pa')}/a`),
    ],
  },
  {
    name: 'patch-apply-lists',
    steps: [
      ns('g-pal'),
      patch('create', `${dep('g-pal')}/d?fieldManager=m1`, 'apply', depBody('d')),
      patch('m2-env', `${dep('g-pal')}/d?fieldManager=m2`, 'apply', {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'd' },
        spec: { template: { spec: { containers: [{ name: 'main', env: [{ name: 'NEW', value: 'n' }] }] } } },
      }),
      patch('m2-conflict', `${dep('g-pal')}/d?fieldManager=m2`, 'apply', {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'd' },
        spec: {
          replicas: 7,
          template: { spec: { containers: [{ name: 'main', image: 'img:2', env: [{ name: 'NEW', value: 'n' }] }] } },
        },
      }),
      patch('m1-drop', `${dep('g-pal')}/d?fieldManager=m1`, 'apply', {
        ...depBody('d'),
        spec: {
          ...depBody('d').spec,
          template: { metadata: { labels: { app: 'd' } }, spec: { containers: [{ name: 'main', image: 'img:1' }] } },
        },
      }),
    ],
  },
] satisfies Scenario[]
