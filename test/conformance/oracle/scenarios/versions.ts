// Requests whose handling depends on the Kubernetes version. test/conformance/versions/ replays them for each.
import type { Scenario, Step } from '../../engine/scenario.ts'
import { cmBody, del, get, ns, patch, post, put } from '../../engine/steps.ts'

const configMaps = (namespace: string): string => `/api/v1/namespaces/${namespace}/configmaps`
const versionOf = (step: string): string => `resourceVersion=\${${step}:metadata.resourceVersion}`
const change = { data: { k: 'changed' } }

function frozenCache(): Scenario {
  const path = configMaps('v-frozen')
  const steps: Step[] = [
    ns('v-frozen'),
    ...['current', 'stale', 'unchanged'].map((name) => post(name, path, cmBody(name))),
    get('warm', `${path}/unchanged?${versionOf('unchanged')}`),
    { control: 'freeze' },
    post('missing', path, cmBody('missing')),
    patch('patch-current', `${path}/stale`, 'merge', change),
    put('update-current', `${path}/current`, cmBody('current', change.data)),
    patch('patch-no-op', `${path}/unchanged`, 'merge', {}),
    get('get', `${path}/missing`),
    get('get-absent', `${path}/absent`),
    patch('patch-stale', `${path}/stale`, 'merge', { data: { k: 'again' } }),
    put('update-missing', `${path}/missing`, cmBody('missing', change.data)),
    del('delete-current', `${path}/unchanged`),
    del('delete-stale', `${path}/stale`),
    { control: 'thaw' },
  ]
  return { name: 'versions-frozen', about: 'Plain GETs and writes while the cache is frozen', steps }
}

function deletion(): Scenario {
  const path = configMaps('v-deletion')
  const steps: Step[] = [
    ns('v-deletion'),
    post('plain', path, cmBody('plain')),
    del('delete', `${path}/plain`),
    post('held', path, cmBody('held', {}, { finalizers: ['example.com/hold'] })),
    del('delete-held', `${path}/held`),
    patch('remove-finalizer', `${path}/held`, 'merge', { metadata: { finalizers: null } }),
  ]
  return { name: 'versions-deletion', about: 'The resourceVersion that a deletion returns', steps }
}

function idleCache(): Scenario {
  const path = configMaps('v-idle')
  const steps: Step[] = [
    ns('v-idle'),
    post('create', path, cmBody('a')),
    post('other-kind', '/api/v1/namespaces/v-idle/secrets', { metadata: { name: 'a' } }),
    get('get', `${path}/a?${versionOf('other-kind')}`),
    get('list', `${path}?${versionOf('other-kind')}&resourceVersionMatch=NotOlderThan`),
    get('list-limit', `${path}?${versionOf('other-kind')}&resourceVersionMatch=NotOlderThan&limit=5`),
  ]
  return { name: 'versions-idle', about: 'Reads at a revision that no event of the resource has reached', steps }
}

/** Tests cold watch caches. Each request uses a separate CRD, so that it is the first request to that CRD's cache. */
function coldCaches(): Scenario {
  const requests = {
    list: '',
    any: '?resourceVersion=0',
    limit: '?limit=5',
    get: '/a?resourceVersion=0',
    watch: '?watch=1&timeoutSeconds=1',
  }
  const path = (name: string): string => `/apis/${name}.example.com/v1/namespaces/default/things`
  const createCrd = (name: string): Step =>
    post(`crd-${name}`, '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: `things.${name}.example.com` },
      spec: {
        group: `${name}.example.com`,
        scope: 'Namespaced',
        names: { kind: 'Thing', plural: 'things' },
        versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
      },
    })
  const steps: Step[] = [
    ...Object.keys(requests).flatMap((name) => [createCrd(name), { sleep: 1000 }]),
    ...Object.entries(requests).map(([name, rest]) => get(name, path(name) + rest)),
    { sleep: 1000 },
    get('list-again', path('list')),
  ]
  return { name: 'versions-cold', about: 'The first request for a new CRD starts its cache', coldCaches: true, steps }
}

export default [frozenCache(), deletion(), idleCache(), coldCaches()]
