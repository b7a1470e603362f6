import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  KINDS,
  PART_OF,
  barrier,
  configMap,
  namespace,
  secret,
  setUpDeployment,
  widget,
  widgetCrd,
} from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ApplyOptions } from './apply-manifests.ts'
import { diffManifests } from './diff-manifests.ts'

const prune = { applySet: 'shop' }
const [A, B] = [configMap('a'), configMap('b')]
const KEEP = { annotations: { 'helm.sh/resource-policy': 'keep' } }
const ARGO = 'argocd.argoproj.io/sync-options'
const role = (name: string) => ({ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name } })
const ownedBy = ({ metadata }: KubeObject) => ({
  metadata: { ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name: metadata!.name!, uid: metadata!.uid! }] },
})

async function setUp(first: KubeObject[], options: Partial<ApplyOptions> = { namespace: 'default' }) {
  const world = setUpDeployment()
  const { kube, other, run, sent, warnings } = world
  const stored = await run(other.apply(first, { fieldManager: 'test', prune, namespace: 'default' }))
  const deletions = () => sent.filter((line) => line.startsWith('DELETE')).map((line) => line.split('/').at(-1))
  return {
    ...world,
    first: stored,
    labels: { [PART_OF]: stored[0]!.metadata!.labels![PART_OF]! },
    maps: other.resource('v1', 'configmaps', { namespace: 'default' }),
    deletions,
    /** Returns the deleted names, after checking that the diff predicted them and gave the same warnings. */
    async deploy(input: string | KubeObject[]) {
      const diffs = await run(diffManifests(kube, input, { fieldManager: 'test', prune, ...options }))
      const predicted = [...warnings]
      await run(kube.apply(input, { fieldManager: 'test', prune, ...options }))
      // A warning is logged once, so the apply adds only those that the diff lacked.
      expect(warnings).toEqual(predicted)
      expect(deletions()).toEqual(
        diffs.flatMap(({ action, object }) => (action === 'prune' ? object.metadata!.name : [])),
      )
      return deletions()
    },
  }
}

describe('a protected member', () => {
  it.each([
    ['annotations', 'helm.sh/resource-policy', 'keep'],
    ['annotations', 'helm.sh/resource-policy', ' Keep '],
    ['annotations', 'helm.sh/hook', 'pre-install'],
    ['annotations', 'kustomize.toolkit.fluxcd.io/prune', 'disabled'],
    ['labels', 'kustomize.toolkit.fluxcd.io/prune', 'Disabled'],
    ['annotations', 'kustomize.toolkit.fluxcd.io/reconcile', 'disabled'],
    ['annotations', 'kustomize.toolkit.fluxcd.io/ssa', 'Ignore'],
    ['annotations', ARGO, 'Validate=false, Prune=false'],
    ['annotations', ARGO, 'Prune=confirm'],
    ['annotations', ARGO, 'Delete=false'],
  ])('is kept with the %s %s: %s', async (type, key, value) => {
    const { deploy, warnings } = await setUp([A, configMap('b', { [type]: { [key]: value } })])
    expect(await deploy([A])).toEqual([])
    expect(warnings).toEqual([expect.stringMatching(new RegExp(`not pruning ConfigMap default/b .*${key}`))])
  })

  it.each([
    ['helm.sh/resource-policy', 'delete'],
    ['kustomize.toolkit.fluxcd.io/prune', 'enabled'],
    ['kustomize.toolkit.fluxcd.io/ssa', 'IfNotPresent'],
    [ARGO, 'PruneLast=true,Validate=false'],
  ])('is not one with %s: %s', async (key, value) => {
    const { deploy } = await setUp([A, configMap('b', { annotations: { [key]: value } })])
    expect(await deploy([A])).toEqual(['b'])
  })

  it('keeps its owners', async () => {
    const { deploy, run, maps, first } = await setUp([A, configMap('kept', KEEP), B, configMap('top')])
    await run(maps.patch('kept', ownedBy(first[2]!), 'merge'))
    await run(maps.patch('b', ownedBy(first[3]!), 'merge'))
    expect(await deploy([A])).toEqual([])
  })

  it("is not one with Helm's marker as a label", async () => {
    expect(await (await setUp([A, configMap('b', { labels: KEEP.annotations })])).deploy([A])).toEqual(['b'])
  })

  it('keeps the owner of an owner outside the set', async () => {
    const { deploy, run, maps, first } = await setUp([A, configMap('kept', KEEP), configMap('top')])
    const middle = await run(maps.create(configMap('middle', ownedBy(first[2]!).metadata)))
    await run(maps.patch('kept', ownedBy(middle), 'merge'))
    expect(await deploy([A])).toEqual([])
  })

  it('is kept if the annotation arrives after the list', async () => {
    const { kube, run, before, maps, members } = await setUp([A, B])
    before(/^DELETE/, async () => void (await maps.patch('b', { metadata: KEEP })))
    await run(kube.apply([A], { fieldManager: 'test', prune }))
    expect(await members('configmaps')).toEqual(['a', 'b'])
  })
})

describe("the set's label", () => {
  it('does not make a copy a member', async () => {
    const { deploy, run, maps, first, warnings } = await setUp([A])
    const { uid: _, resourceVersion: __, ...metadata } = first[0]!.metadata!
    await run(maps.create({ ...first[0], metadata: { ...metadata, name: 'backup' } }))
    expect(await deploy([A])).toEqual([])
    expect(warnings).toEqual([expect.stringMatching(/default\/backup .*may be a copy/)])
  })

  it('does not count if a patch adds it to an applied object', async () => {
    const { deploy, run, maps, labels } = await setUp([A])
    await run(maps.apply(B, { fieldManager: 'test' }))
    await run(maps.patch('b', { metadata: { labels } }))
    expect(await deploy([A])).toEqual([])
  })

  it('counts after a change of the field manager', async () => {
    expect(await (await setUp([B], { fieldManager: 'next' })).deploy([A])).toEqual(['b'])
  })

  it("counts from a client-side apply if the set was kubectl's", async () => {
    const { deploy, run, other, labels, kubectlApply } = await setUp([A])
    const parents = other.resource('v1', 'secrets', { namespace: 'default' })
    await run(
      parents.patch('shop', { metadata: { labels: { a: 'b' } } }, 'merge', { fieldManager: 'kubectl-applyset' }),
    )
    await kubectlApply(configMap('b', { labels }))
    expect(await deploy([A])).toEqual(['b'])
  })
})

describe('without the option namespace', () => {
  const environment = (name: string) => [namespace(name), configMap('a', { namespace: name }), role(name)]

  it("another environment's objects are kept", async () => {
    const old = configMap('old', { namespace: 'production' })
    const { deploy, warnings } = await setUp([...environment('staging'), ...environment('production'), old], {})
    expect(await deploy(environment('production'))).toEqual(['old'])
    expect(warnings.filter((warning) => warning.includes('another environment'))).toHaveLength(2)
  })

  it('the option then prunes them', async () => {
    const { deploy, run, other } = await setUp(environment('staging'))
    await run(other.apply(environment('production'), { fieldManager: 'test', prune }))
    expect(await deploy(environment('production'))).toEqual(['a', 'staging'])
  })

  it('a protected member in an unused namespace does not keep the cluster-scoped ones', async () => {
    const kept = configMap('kept', { namespace: 'kube-public', ...KEEP })
    expect(await (await setUp([A, kept, role('old')], {})).deploy([A])).toEqual(['old'])
  })

  it('a temporary hook in an unused namespace does not keep the cluster-scoped ones', async () => {
    const annotations = { 'helm.sh/hook': 'pre-install', 'helm.sh/hook-delete-policy': 'hook-succeeded' }
    const hook = configMap('hook', { namespace: 'kube-public', annotations })
    expect(await (await setUp([A, hook, role('old')], {})).deploy([A])).toEqual(['old'])
  })

  it('each remedy names its condition, and says that a new set leaves the old members', async () => {
    const { deploy, warnings } = await setUp([A], {})
    await deploy([configMap('a', { namespace: 'kube-public' })])
    const remedy = expect.stringMatching(/If no other environment uses .*'default'.*does not prune the old set/)
    expect(warnings).toEqual([remedy, remedy])
  })

  it('cluster-scoped members of one environment are pruned', async () => {
    expect(await (await setUp([A, role('old')], {})).deploy([A])).toEqual(['old'])
  })
})

describe('a recorded scope that the client may not list', () => {
  it.each([
    ['kind', role('x'), /clusterroles/],
    ['namespace', configMap('x', { namespace: 'typo' }), /namespaces\/typo/],
  ])('does not block the next call: a %s', async (_, mistake, pattern) => {
    const { kube, deploy, failure, before, warnings } = await setUp([A, B])
    before(pattern, () => statusResponse(403), Infinity)
    await failure(kube.apply([A, B, mistake], { fieldManager: 'test', prune }))
    expect(await deploy([A])).toEqual(['b'])
    expect(warnings).toEqual([expect.stringContaining('annotations of Secret default/shop')])
  })

  it('stays recorded', async () => {
    const { deploy, before, stored } = await setUp([
      A,
      namespace('x'),
      { ...secret('s'), metadata: { name: 's', namespace: 'x' } },
    ])
    before(/namespaces\/x\/secrets/, () => statusResponse(403), Infinity)
    expect(await deploy([A])).toEqual([])
    expect((await stored('secrets', 'shop')).metadata.annotations[KINDS]).toContain('Secret')
  })
})

describe('a kind that is not served', () => {
  async function setUpUnserved(members: KubeObject[]) {
    const world = await setUp([A, widgetCrd(), ...members])
    const crds = world.other.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
    const patch = [{ op: 'replace', path: '/spec/versions/0/served', value: false }]
    await world.run(crds.patch('widgets.example.com', patch, 'json'))
    return world
  }

  it('keeps its members', async () => {
    const kept = { ...widget(), metadata: { name: 'w', namespace: 'x', ...KEEP } }
    expect(await (await setUpUnserved([namespace('x'), kept])).deploy([A])).toEqual([])
  })

  it('is pruned by the call after the one that serves it again', async () => {
    const { deploy, kube, run, deletions } = await setUp([A, widgetCrd(), widget()])
    const unserved = JSON.stringify(widgetCrd()).replace('"served":true', '"served":false')
    await run(kube.apply(unserved, { fieldManager: 'test' }))
    expect(await deploy([A, widgetCrd()])).toEqual([])
    await run(kube.apply([A, widgetCrd()], { fieldManager: 'test', prune }))
    expect(deletions()).toEqual(['w'])
  })
})

describe('an omitted hook with the policy hook-succeeded', () => {
  const POLICY = 'helm.sh/hook-delete-policy'
  const hook = <T extends KubeObject>(object: T, others: Record<string, string> = {}): T => {
    const annotations = { 'helm.sh/hook': 'pre-install', [POLICY]: 'hook-succeeded', ...others }
    return { ...object, metadata: { ...object.metadata, annotations } }
  }
  const containers = [{ name: 'main', image: 'migrate', envFrom: [{ configMapRef: { name: 'settings' } }] }]
  const spec = { serviceAccountName: 'runner', restartPolicy: 'Never', containers }
  const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'runner' } }
  const pod = hook({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'migrate' }, spec })
  const job = { ...pod, apiVersion: 'batch/v1', kind: 'Job', spec: { template: { spec } } }
  const startTime = '2026-01-01T00:00:00Z'
  const ended = (...types: string[]) => ({ startTime, conditions: types.map((type) => ({ type, status: 'True' })) })

  it.each(['hook-succeeded', 'before-hook-creation, Hook-Succeeded'])('is pruned silently: %s', async (policy) => {
    const { deploy, warnings } = await setUp([A, hook(role('setup'), { [POLICY]: policy })])
    expect(await deploy([A])).toEqual(['setup'])
    expect(warnings).toEqual([])
  })

  it.each([
    ['another policy', hook(B, { [POLICY]: 'before-hook-creation,hook-failed' })],
    ['a protected hook', hook(B, KEEP.annotations)],
    ['a CRD', hook(widgetCrd())],
  ])('does not include %s', async (_, object) => {
    expect(await (await setUp([A, object])).deploy([A])).toEqual([])
  })

  it.each([
    ['a Job completes', job, { ...ended('SuccessCriteriaMet', 'Complete'), completionTime: startTime }],
    ['a Job fails', job, ended('FailureTarget', 'Failed')],
    ['a Pod succeeds', pod, { phase: 'Succeeded' }],
    ['a Pod fails', pod, { phase: 'Failed' }],
  ])('is kept until %s', async (_, object, status) => {
    const { deploy, run, other, warnings } = await setUp([account, object])
    expect(await deploy([account])).toEqual([])
    expect(warnings).toEqual([expect.stringContaining('still running')])
    const resource = await run(other.kind(object.apiVersion, object.kind, { namespace: 'default' }))
    await run(resource.status.patch('migrate', { status }))
    expect(await deploy([account])).toEqual(['migrate'])
  })

  it('is kept while a running hook with another policy uses it', async () => {
    const { deploy } = await setUp([A, hook(job, { [POLICY]: 'before-hook-creation' }), hook(account)])
    expect(await deploy([A])).toEqual([])
  })

  it("is kept if it is a NetworkPolicy in a running hook's namespace", async () => {
    const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'egress' } }
    expect(await (await setUp([A, job, hook(policy)])).deploy([A])).toEqual([])
  })

  it('is kept while a running hook uses it', async () => {
    const binding = {
      ...role('binding'),
      kind: 'ClusterRoleBinding',
      subjects: [{ kind: 'ServiceAccount', name: 'runner', namespace: 'default' }],
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'bound' },
    }
    const hooks = [account, binding, role('bound'), role('unbound'), configMap('settings'), B].map((each) => hook(each))
    expect(await (await setUp([A, job, ...hooks])).deploy([A])).toEqual(['b', 'unbound'])
  })
})

describe('after a kind without a CRD has failed', () => {
  async function setUpFailed(apiVersion: string, kind: string) {
    const world = await setUp([A, B])
    await world.run(world.other.apply(widgetCrd(), { fieldManager: 'test' }))
    await world.failure(
      world.other.apply([A, { apiVersion, kind, metadata: { name: 'typo' } }], { fieldManager: 'test', prune }),
    )
    return world
  }

  it.each([
    ['unknown.example/v1', 'Widget'],
    ['example.com/v1', 'Gadget'],
    ['extensions/v1beta1', 'Ingress'],
    ['v1', 'ConfigMop'],
  ])('the set recovers: %s %s', async (apiVersion, kind) => {
    const { deploy, stored, warnings } = await setUpFailed(apiVersion, kind)
    expect(await deploy([A])).toEqual(['b'])
    expect((await stored('secrets', 'shop')).metadata.annotations[KINDS]).toBe('ConfigMap')
    expect(warnings).toEqual([])
  })

  it('the kind stays recorded if the client may not list CRDs', async () => {
    const { deploy, before, warnings } = await setUpFailed('example.com/v1', 'Gadget')
    before(/customresourcedefinitions\?.*freshread=optional/, () => statusResponse(403), Infinity)
    expect(await deploy([A])).toEqual(['b'])
    expect(warnings[0]).toContain('allow list and get for customresourcedefinitions')
  })
})

describe('an omitted object that holds data', () => {
  const [accessModes, size] = [['ReadWriteOnce'], { storage: '1Gi' }]
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: { accessModes, resources: { requests: size } },
  }
  const volume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'disk' },
    spec: { accessModes, capacity: size, hostPath: { path: '/data' } },
  }

  it.each([namespace('x'), widgetCrd(), claim, volume])('is reported as kept: $kind', async (object) => {
    const { deploy, warnings } = await setUp([A, B, object])
    expect(await deploy([A])).toEqual(['b'])
    expect(warnings).toEqual([expect.stringMatching(new RegExp(`not pruning ${object.kind} .*deleteManifests`))])
  })

  it('keeps its owner', async () => {
    const { deploy, run, other, first } = await setUp([A, B, claim])
    await run(
      other
        .resource('v1', 'persistentvolumeclaims', { namespace: 'default' })
        .patch('data', ownedBy(first[1]!), 'merge'),
    )
    expect(await deploy([A])).toEqual([])
  })

  it('is not reported after its label has been removed', async () => {
    const { deploy, run, other, warnings } = await setUp([A, namespace('x')])
    await run(other.resource('v1', 'namespaces').patch('x', { metadata: { labels: { [PART_OF]: null } } }))
    await deploy([A])
    expect(warnings).toEqual([])
  })

  it('in an unused namespace does not keep the cluster-scoped members', async () => {
    const left = { ...claim, metadata: { name: 'data', namespace: 'kube-public' } }
    expect(await (await setUp([A, left, role('old')], {})).deploy([A])).toEqual(['old'])
  })
})

describe('beforeDelete', () => {
  it('runs between the applies and the deletions, and not in a dry run', async () => {
    const { kube, run, members } = await setUp([A])
    const seen: unknown[] = []
    const beforeDelete = async (applied: readonly KubeObject[]) =>
      seen.push({ applied: applied.length, members: await members('configmaps') })
    await run(kube.apply([B], { fieldManager: 'test', prune: { ...prune, beforeDelete }, dryRun: 'All' }))
    await run(kube.apply([B], { fieldManager: 'test', prune: { ...prune, beforeDelete } }))
    expect(seen).toEqual([{ applied: 1, members: ['a', 'b'] }])
    expect(await members('configmaps')).toEqual(['b'])
  })

  it('leaves the deletion to the next call if it throws', async () => {
    const { kube, failure, deploy, deletions } = await setUp([A])
    const error = new Error('not ready')
    const beforeDelete = () => Promise.reject(error)
    expect(
      await failure(kube.apply([secret('new')], { fieldManager: 'test', prune: { ...prune, beforeDelete } })),
    ).toBe(error)
    expect(deletions()).toEqual([])
    expect(await deploy([A])).toEqual(['new'])
  })
})

it(
  'the diff predicts the deletions and the warnings, also after aborted and concurrent calls',
  { timeout: 120_000 },
  async () => {
    const pool = [
      A,
      configMap('kept', { namespace: 'x', ...KEEP }),
      configMap('far', { namespace: 'kube-public' }),
      configMap('hook', { annotations: { 'helm.sh/hook': 'test' } }),
      secret('s', { stringData: { a: '1' } }),
      role('reader'),
      widgetCrd(),
    ]
    const inputs = fc
      .subarray(pool, { minLength: 1 })
      .map((objects) => (objects.includes(pool[1]!) ? [namespace('x'), ...objects] : objects))
    const earlier = fc.array(fc.record({ input: inputs, abortAt: fc.integer({ min: 1, max: 60 }) }), { maxLength: 2 })
    const property = fc.property(
      inputs,
      earlier,
      inputs,
      fc.boolean(),
      fc.scheduler(),
      async (first, calls, input, isChosen, scheduler) => {
        const { run, connect, server } = setUpDeployment()
        const options = { prune, ...(isChosen && { namespace: 'default' }) }
        await run(connect().kube.apply(first, { fieldManager: 'test', ...options }))
        const started = barrier(calls.length)
        const interrupted = calls.map(({ input: objects, abortAt }) => {
          const controller = new AbortController()
          let requests = 0
          const { kube } = connect(async (request) => {
            await started()
            if (++requests === abortAt) controller.abort()
            return scheduler.schedule(server.fetch(request))
          })
          return kube.apply(objects, { fieldManager: 'test', ...options, signal: controller.signal })
        })
        await run(scheduler.waitFor(Promise.allSettled(interrupted)))
        // Lets the server finish deleting Namespaces and CRDs.
        await run(connect().kube.discover())

        const deleted: string[] = []
        const differ = connect()
        const applier = connect((request) => {
          if (request.method === 'DELETE') deleted.push(request.url.split('/').at(-1)!)
          return server.fetch(request)
        })
        const diffs = await run(
          diffManifests(differ.kube, input, { fieldManager: 'test', ...options }).catch(() => undefined),
        )
        // The input needs a Namespace that is still being deleted.
        fc.pre(diffs !== undefined)
        await run(applier.kube.apply(input, { fieldManager: 'test', ...options }))
        expect(deleted).toEqual(
          diffs.flatMap(({ action, object }) => (action === 'prune' ? object.metadata!.name : [])),
        )
        expect(applier.warnings).toEqual(differ.warnings)
        expect(deleted).not.toContain('kept')
      },
    )
    await fc.assert(property, { seed: 1, numRuns: 40 })
  },
)
