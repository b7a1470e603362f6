import type { Scenario } from '../../engine/scenario.ts'
import { ns, cmBody, get, post, put, del, patch, watch, collect } from '../../engine/steps.ts'

const base = (n: string): string => `/api/v1/namespaces/${n}/configmaps`
const CLASSES = '/apis/scheduling.k8s.io/v1/priorityclasses'
const pod = (name: string, meta: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...meta },
  spec: { containers: [{ name: 'c', image: 'i' }] },
})

export default [
  {
    name: 'delete-finalizers',
    steps: [
      ns('g-df'),
      post('create', base('g-df'), cmBody('a', { k: 'v' }, { finalizers: ['ex.com/f'] })),
      watch('w', `${base('g-df')}?watch=true&resourceVersion=\${create:metadata.resourceVersion}`),
      del('delete', `${base('g-df')}/a`),
      get('get', `${base('g-df')}/a`),
      del('delete-again', `${base('g-df')}/a`),
      patch('add-finalizer', `${base('g-df')}/a`, 'merge', { metadata: { finalizers: ['ex.com/f', 'ex.com/g'] } }),
      patch('edit-while-terminating', `${base('g-df')}/a`, 'merge', { data: { k: 'w' } }),
      post('recreate', base('g-df'), cmBody('a')),
      patch('remove-finalizer', `${base('g-df')}/a`, 'merge', { metadata: { finalizers: null } }),
      get('gone', `${base('g-df')}/a`),
      collect('w', { quietMs: 500 }),
    ],
  },
  {
    name: 'delete-preconditions',
    steps: [
      ns('g-dp'),
      post('create', base('g-dp'), cmBody('a')),
      del('uid-mismatch', `${base('g-dp')}/a`, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        preconditions: { uid: '00000000-0000-0000-0000-000000000000' },
      }),
      del('rv-mismatch', `${base('g-dp')}/a`, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        preconditions: { resourceVersion: '1' },
      }),
      del('bad-policy', `${base('g-dp')}/a`, { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Nope' }),
      del('bad-body', `${base('g-dp')}/a`, { kind: 'Nope', apiVersion: 'v1' }),
      del('ok', `${base('g-dp')}/a`, {
        kind: 'DeleteOptions',
        apiVersion: 'v1',
        preconditions: { uid: '${create:metadata.uid}', resourceVersion: '${create:metadata.resourceVersion}' },
      }),
      del('query-policy', `${base('g-dp')}/a?propagationPolicy=Background`),
    ],
  },
  {
    name: 'delete-propagation',
    steps: [
      ns('g-dpr'),
      post('a', base('g-dpr'), cmBody('a')),
      post('b', base('g-dpr'), cmBody('b')),
      post('c', base('g-dpr'), cmBody('c')),
      del('foreground', `${base('g-dpr')}/a`, { propagationPolicy: 'Foreground' }),
      get('get-a', `${base('g-dpr')}/a`),
      del('orphan', `${base('g-dpr')}/b`, { propagationPolicy: 'Orphan' }),
      get('get-b', `${base('g-dpr')}/b`),
      del('background', `${base('g-dpr')}/c`, { propagationPolicy: 'Background' }),
      get('get-c', `${base('g-dpr')}/c`),
      del('query-foreground', `${base('g-dpr')}/a?propagationPolicy=Foreground`),
      del('legacy-orphan', `${base('g-dpr')}/b?orphanDependents=true`),
    ],
  },
  {
    name: 'delete-pods',
    steps: [
      ns('g-dpod'),
      post('p', '/api/v1/namespaces/g-dpod/pods', pod('p')),
      del('graceful', '/api/v1/namespaces/g-dpod/pods/p'),
      get('get', '/api/v1/namespaces/g-dpod/pods/p'),
      post('p2', '/api/v1/namespaces/g-dpod/pods', pod('p2')),
      del('force', '/api/v1/namespaces/g-dpod/pods/p2?gracePeriodSeconds=0'),
      get('get2', '/api/v1/namespaces/g-dpod/pods/p2'),
      post('p3', '/api/v1/namespaces/g-dpod/pods', { ...pod('p3'), spec: { ...pod('p3').spec, nodeName: 'node-1' } }),
      del('graceful-bound', '/api/v1/namespaces/g-dpod/pods/p3'),
      get('get3', '/api/v1/namespaces/g-dpod/pods/p3'),
      del('shorten', '/api/v1/namespaces/g-dpod/pods/p3?gracePeriodSeconds=5'),
      del('force3', '/api/v1/namespaces/g-dpod/pods/p3?gracePeriodSeconds=0'),
      get('get3-gone', '/api/v1/namespaces/g-dpod/pods/p3'),
    ],
  },
  {
    name: 'delete-collection',
    steps: [
      ns('g-dc'),
      ...['a', 'b', 'c', 'd'].map((n, i) =>
        post(
          `c-${n}`,
          base('g-dc'),
          cmBody(
            n,
            { k: n },
            { labels: { odd: String(i % 2 === 1) }, ...(n === 'd' ? { finalizers: ['ex.com/f'] } : {}) },
          ),
        ),
      ),
      del('by-label', `${base('g-dc')}?labelSelector=odd%3Dfalse`),
      get('list', base('g-dc')),
      del('dry', `${base('g-dc')}?dryRun=All`),
      del('by-field', `${base('g-dc')}?fieldSelector=metadata.name%3Db`),
      del('rest', base('g-dc')),
      get('list2', base('g-dc')),
      del('all-namespaces', '/api/v1/configmaps?labelSelector=nope'),
    ],
  },
  {
    name: 'namespace-lifecycle',
    steps: [
      ns('g-nsl', { team: 'x' }),
      get('get', '/api/v1/namespaces/g-nsl'),
      post('cm', base('g-nsl'), cmBody('a')),
      { ...ns('g-nsl'), id: 'ns-again' },
      del('delete', '/api/v1/namespaces/g-nsl'),
      get('terminating', '/api/v1/namespaces/g-nsl'),
      post('create-in-terminating', base('g-nsl'), cmBody('b')),
      patch('update-in-terminating', `${base('g-nsl')}/a`, 'merge', { data: { k: 'w' } }),
      put('finalize', '/api/v1/namespaces/g-nsl/finalize', {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'g-nsl' },
        spec: { finalizers: [] },
      }),
      get('gone', '/api/v1/namespaces/g-nsl'),
      post('create-in-gone', base('g-nsl'), cmBody('b')),
      get('list-in-gone', base('g-nsl')),
      del('delete-default', '/api/v1/namespaces/default'),
      del('delete-kube-system', '/api/v1/namespaces/kube-system'),
      del('collection', '/api/v1/namespaces'),
    ],
  },
  {
    name: 'owner-references',
    steps: [
      ns('g-own'),
      post('owner', base('g-own'), cmBody('owner')),
      post(
        'child',
        base('g-own'),
        cmBody(
          'child',
          { k: 'v' },
          {
            ownerReferences: [
              {
                apiVersion: 'v1',
                kind: 'ConfigMap',
                name: 'owner',
                uid: '${owner:metadata.uid}',
                controller: true,
                blockOwnerDeletion: true,
              },
            ],
          },
        ),
      ),
      post(
        'two-controllers',
        base('g-own'),
        cmBody(
          'bad',
          { k: 'v' },
          {
            ownerReferences: [
              {
                apiVersion: 'v1',
                kind: 'ConfigMap',
                name: 'o1',
                uid: '11111111-1111-1111-1111-111111111111',
                controller: true,
              },
              {
                apiVersion: 'v1',
                kind: 'ConfigMap',
                name: 'o2',
                uid: '22222222-2222-2222-2222-222222222222',
                controller: true,
              },
            ],
          },
        ),
      ),
      post(
        'missing-uid',
        base('g-own'),
        cmBody('bad2', { k: 'v' }, { ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'o1' }] }),
      ),
    ],
  },
  {
    name: 'delete-system-priority-class',
    steps: [
      del('by-name', `${CLASSES}/system-node-critical`),
      del('dry-run', `${CLASSES}/system-node-critical?dryRun=All`),
      del('in-collection', `${CLASSES}?fieldSelector=metadata.name%3Dsystem-node-critical`),
      get('gone', `${CLASSES}/system-node-critical`),
      del('missing', `${CLASSES}/system-node-critical`),
      post('restore', CLASSES, { metadata: { name: 'system-node-critical' }, value: 2_000_001_000 }),
    ],
  },
] satisfies Scenario[]
