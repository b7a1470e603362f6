import { describe, expect, it } from 'vitest'
import {
  KINDS,
  LIST_OF_MEMBERS,
  PART_OF,
  type Stored,
  configMap,
  namespace,
  secret,
  setUpDeployment,
  widget,
  widgetCrd,
} from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isConflict } from '../kube-error.ts'
import { ApplyError, type ApplyOptions } from './apply-manifests.ts'
import { deleteManifests } from './delete-manifests.ts'

const prune = { applySet: 'shop' }
const [A, B, C] = [configMap('a'), configMap('b'), configMap('c')]
const NAMESPACES = 'applyset.kubernetes.io/additional-namespaces'
const TOOLING = 'applyset.kubernetes.io/tooling'

async function setUp(first: KubeObject[] = [A, B]) {
  const world = setUpDeployment()
  const { kube, other, run, sent, stored } = world
  const apply = (objects: KubeObject[], options?: Partial<ApplyOptions>) =>
    kube.apply(objects, { fieldManager: 'test', prune, namespace: 'default', ...options })
  const [member] = await run(apply(first))
  sent.length = 0
  return {
    ...world,
    apply,
    labels: { [PART_OF]: member!.metadata!.labels![PART_OF]! },
    maps: other.resource('v1', 'configmaps', { namespace: 'default' }),
    secrets: other.resource('v1', 'secrets', { namespace: 'default' }),
    recorded: async () => (await stored('secrets', 'shop')).metadata.annotations,
    deletions: () => sent.filter((line) => line.startsWith('DELETE')).map((line) => line.split('/').at(-1)),
  }
}

describe('prune', () => {
  it('fails for an applied member that an earlier call is still deleting', async () => {
    const finalized = configMap('b', { finalizers: ['example.com/a'] })
    const { apply, run } = await setUp([A, finalized])
    await run(apply([A]))
    await expect(run(apply([A, finalized]))).rejects.toThrow(/ConfigMap.*b.*is being deleted/)
  })

  it('warns if the objects of a set in the default namespace are all elsewhere', async () => {
    const { kube, run, warnings } = setUpDeployment()
    const objects = [{ ...A, metadata: { name: 'a', namespace: 'kube-public' } }]
    await run(kube.apply(objects, { fieldManager: 'test', prune, namespace: 'default' }))
    expect(warnings).toEqual([])
    await run(kube.apply(objects, { fieldManager: 'test', prune }))
    expect(warnings).toEqual([expect.stringContaining('pass the option "namespace"')])
  })

  it('deletes the omitted members, and no other object', async () => {
    const { apply, run, other, deletions, warnings } = await setUp()
    await run(other.apply(configMap('plain'), { fieldManager: 'test' }))
    await run(other.apply(C, { fieldManager: 'test', prune: { applySet: 'configmaps/shop' } }))
    await run(apply([A]))
    expect(deletions()).toEqual(['b'])
    expect(warnings).toEqual([])
  })

  it('records the set as the specification requires', async () => {
    const { stored, labels } = await setUp([widgetCrd(), widget(), configMap('a', { namespace: 'kube-system' })])
    const { metadata } = await stored('secrets', 'shop')
    expect(labels[PART_OF]).toBe('applyset-deGdy9cO9XA_cS6jkZBQNNHCB9v4eVtcTMJd6JKtoOg-v1')
    expect(metadata.labels).toEqual({ 'applyset.kubernetes.io/id': labels[PART_OF] })
    expect(metadata.annotations).toMatchObject({
      [TOOLING]: 'freshread/v1',
      [KINDS]: 'ConfigMap,CustomResourceDefinition.apiextensions.k8s.io,Widget.example.com',
      [NAMESPACES]: 'kube-system',
    })
  })

  it('leaves the input unchanged', async () => {
    await setUp()
    expect(A).toEqual(configMap('a'))
  })

  it('does not write the parent for the same input', async () => {
    const { apply, run, writes } = await setUp()
    await run(apply([B, A]))
    expect(writes().filter((line) => line.includes('secrets'))).toEqual([])
  })

  it('deletes the members of removed kinds and namespaces, and narrows the scope', async () => {
    const first = [namespace('old'), widgetCrd(), widget(), configMap('b', { namespace: 'old' }), A]
    const { apply, run, deletions, recorded } = await setUp(first)
    await run(apply([A]))
    expect(deletions()).toEqual(['w', 'b'])
    expect(await recorded()).toMatchObject({
      [KINDS]: 'ConfigMap,CustomResourceDefinition.apiextensions.k8s.io,Namespace',
      [NAMESPACES]: '',
    })
  })

  it('deletes in the background, with preconditions', async () => {
    const { apply, run, before, stored } = await setUp()
    const { uid, resourceVersion } = (await stored('configmaps', 'b')).metadata
    let body: unknown
    before(/^DELETE/, async (request) => void (body = await request.clone().json()))
    await run(apply([A]))
    expect(body).toMatchObject({ propagationPolicy: 'Background', preconditions: { uid, resourceVersion } })
  })

  it('reads without a resourceVersion', async () => {
    const { apply, run, sent } = await setUp()
    await run(apply([C]))
    expect(sent.filter((line) => line.includes('resourceVersion'))).toEqual([])
  })

  it("creates the parent's namespace first", async () => {
    const { kube, run, stored } = setUpDeployment()
    await run(kube.apply([A, namespace('new')], { fieldManager: 'test', prune, namespace: 'new' }))
    expect((await stored('secrets', 'shop')).metadata.namespace).toBe('new')
  })

  it('applies the other objects if the discovery of one kind fails', async () => {
    const { apply, failure, before, members } = await setUp([A])
    before(/^GET \/apis\/example.com/, () => statusResponse(403), Infinity)
    await failure(apply([A, B, widget()]))
    expect(await members('configmaps')).toEqual(['a', 'b'])
  })

  it('changes nothing in a dry run', async () => {
    const { apply, run, server, deletions } = await setUp()
    const dump = () => Promise.all([server.dump('configmaps'), server.dump('secrets')])
    const earlier = await dump()
    await run(apply([A, secret('new')], { dryRun: 'All' }))
    expect(deletions()).toEqual(['b'])
    expect(await dump()).toEqual(earlier)
  })
})

const ownedBy = (uid: string, name: string) => ({
  metadata: { ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name, uid }] },
})

describe('prune keeps', () => {
  it('the owner of an applied object', async () => {
    const { apply, run, maps, stored, deletions, warnings } = await setUp()
    await run(maps.patch('a', ownedBy((await stored('configmaps', 'b')).metadata.uid, 'b'), 'merge'))
    await run(apply([A]))
    expect(deletions()).toEqual([])
    expect(warnings).toEqual([expect.stringContaining('it owns an object of the input')])
  })

  it('the Namespace of a member that it keeps', async () => {
    const { apply, run, maps, deletions } = await setUp([A, namespace('x'), configMap('b', { namespace: 'x' })])
    const owner = await run(maps.in('x').create(configMap('owner')))
    await run(maps.in('x').patch('b', ownedBy(owner.metadata!.uid!, 'owner'), 'merge'))
    await run(apply([A]))
    expect(deletions()).toEqual([])
  })

  it('an object whose apiVersion has changed', async () => {
    const crd = widgetCrd({ versions: ['v1', 'v2'] })
    const { apply, run, deletions } = await setUp([crd, widget('v2')])
    await run(apply([crd, widget('v1')]))
    expect(deletions()).toEqual([])
  })

  it('an applied object that was recreated before the list', async () => {
    const { apply, run, before, maps, labels, deletions } = await setUp([A])
    before(LIST_OF_MEMBERS, async () => {
      await maps.delete('a')
      await maps.create(configMap('a', { labels }))
    })
    await run(apply([A]))
    expect(deletions()).toEqual([])
  })

  it.each([
    ['Namespace', namespace('x'), configMap('a', { namespace: 'x' })],
    ['CRD', widgetCrd(), widget()],
    ["parent's Namespace", namespace('default'), configMap('a', { namespace: 'kube-system' })],
  ])('an omitted %s that is still needed, and remembers it', async (_, container, content) => {
    const { apply, run, deletions, warnings, recorded } = await setUp([container, content])
    await run(apply([content]))
    expect(deletions()).toEqual([])
    expect(warnings).toEqual([expect.stringContaining(`not pruning ${container.kind}`)])
    expect((await recorded())[KINDS]).toContain(container.kind)
  })

  it('an object whose controller copied the label', async () => {
    const { apply, run, maps, labels, deletions, warnings, stored } = await setUp([A])
    const { uid } = (await stored('configmaps', 'a')).metadata
    const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'a', uid, controller: true }]
    await run(maps.apply(configMap('child', { labels, ownerReferences }), { fieldManager: 'test' }))
    await run(apply([A]))
    expect(deletions()).toEqual([])
    expect(warnings).toEqual([expect.stringMatching(/ConfigMap default\/child.*belongs to ConfigMap a/)])
  })

  it("a Service's Endpoints, but not those of the manifest", async () => {
    const endpoints = (name: string, labels = {}) => ({
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: { name, labels },
    })
    const { apply, run, other, labels, deletions } = await setUp([A, endpoints('own')])
    await run(other.resource('v1', 'endpoints', { namespace: 'default' }).create(endpoints('copied', labels)))
    await run(apply([A]))
    expect(deletions()).toEqual(['own'])
  })

  it('an object that a server returns despite the selector', async () => {
    const { apply, run, before, server, maps, deletions } = await setUp([A])
    await run(maps.create(C))
    before(LIST_OF_MEMBERS, ({ url }) => server.fetch(url.replace(/\?.*/, '')))
    await run(apply([A]))
    expect(deletions()).toEqual([])
  })

  it('a member that is replaced after the list', async () => {
    const { apply, run, before, maps, stored } = await setUp()
    before(/^DELETE/, async () => {
      await maps.delete('b')
      await maps.create(B)
    })
    await run(apply([A]))
    expect(await stored('configmaps', 'b')).toBeDefined()
  })

  it('a member that moves to another set after the list', async () => {
    const { apply, run, before, other, stored } = await setUp()
    before(/^DELETE/, async () => {
      await other.apply(B, { fieldManager: 'test' })
      await other.apply(B, { fieldManager: 'test', prune: { applySet: 'another' } })
    })
    await run(apply([A]))
    expect(await stored('configmaps', 'b')).toBeDefined()
  })

  it('everything if an object fails, until a later call succeeds', async () => {
    const { apply, run, failure, deletions } = await setUp()
    const invalid = configMap('x', { namespace: 'a/b' })
    expect(await failure(apply([A, secret('added'), invalid]))).toBeInstanceOf(ApplyError)
    expect(deletions()).toEqual([])
    await run(apply([A]))
    expect(deletions()).toEqual(['added', 'b'])
  })
})

describe('while pruning', () => {
  it('a member that changes is still deleted', async () => {
    const { apply, run, before, maps, members } = await setUp()
    before(/^DELETE/, async () => void (await maps.patch('b', { data: { key: 'new' } })))
    await run(apply([A]))
    expect(await members('configmaps')).toEqual(['a'])
  })

  it('a failed deletion is thrown, and the next call repeats it', async () => {
    const { apply, run, failure, before, members } = await setUp([A, secret('old')])
    before(/^DELETE/, () => statusResponse(403))
    expect(await failure(apply([A]))).toMatchObject({ code: 403 })
    await run(apply([A]))
    expect(await members('secrets')).toEqual([])
  })

  it('a forbidden list names the remedy', async () => {
    const { apply, failure, before } = await setUp()
    before(LIST_OF_MEMBERS, () => statusResponse(403))
    expect((await failure(apply([A]))).message).toContain('annotations of Secret default/shop')
  })

  it('a kind whose CRD was deleted is forgotten', async () => {
    const { apply, run, other, warnings, recorded } = await setUp([A, widgetCrd(), widget()])
    await run(deleteManifests(other, [widgetCrd()], { wait: true }))
    await run(apply([A]))
    expect(warnings).toEqual([])
    expect((await recorded())[KINDS]).toBe('ConfigMap')
  })

  it('a kind whose discovery fails is left for the next call', async () => {
    const { apply, run, before, server, warnings, members } = await setUp([widgetCrd(), widget()])
    before(/^GET \/apis$/, async (request) => {
      const groups = (await (await server.fetch(request)).json()) as {
        items: (Stored & { versions: { freshness: string }[] })[]
      }
      groups.items.find(({ metadata }) => metadata.name === 'example.com')!.versions[0]!.freshness = 'Stale'
      return Response.json(groups)
    })
    await run(apply([widgetCrd()]))
    expect(warnings).toEqual([expect.stringContaining('is stale')])
    await run(apply([widgetCrd()]))
    expect(await members('widgets')).toEqual([])
  })
})

describe('overlapping calls', () => {
  it("fail the earlier call before it prunes the later call's objects", async () => {
    const { apply, failure, before, other, members } = await setUp()
    before(LIST_OF_MEMBERS, async () => void (await other.apply([A, C], { fieldManager: 'test', prune })))
    expect(isConflict(await failure(apply([A])))).toBe(true)
    expect(await members('configmaps')).toEqual(['a', 'c'])
  })

  it('do not lose an object that the earlier call applies late', async () => {
    const { apply, run, failure, before, other, members } = await setUp()
    before(/^PATCH .*secrets\/late/, async () => void (await other.apply([A], { fieldManager: 'test', prune })))
    await failure(apply([A, secret('late')]))
    await run(apply([A]))
    expect(await members('secrets')).toEqual([])
  })

  it('both succeed if they have the same objects', async () => {
    const { apply, run, other, members } = await setUp([A, secret('old')])
    await run(Promise.all([apply([C]), other.apply([C], { fieldManager: 'test', prune })]))
    expect(await members('configmaps')).toEqual(['c'])
  })
})

describe('prune refuses, without writing,', () => {
  it.each([
    ['an empty array', [], prune, 'has no objects'],
    ['text without objects', '# nothing\n---\n', prune, 'has no objects'],
    ['an empty List', { apiVersion: 'v1', kind: 'List', items: [] }, prune, 'has no objects'],
    ['the label in the input', configMap('a', { labels: { [PART_OF]: 'x' } }), prune, 'has the label'],
    ['labels that are no map', configMap('a', { labels: ['x'] }), prune, 'must be a map'],
    ['the parent in the input', secret('shop'), prune, 'is also the parent'],
    ['true', A, true, 'must be an object'],
    ['a missing name', A, {}, '"applySet" is required'],
    ['a misspelled option', A, { applyset: 'shop' }, 'did you mean "applySet"'],
    ['another type of parent', A, { applySet: 'pods/shop' }, 'configmaps/NAME'],
  ])('%s', async (_, input, option, message) => {
    const { kube, failure, sent } = setUpDeployment()
    const error = await failure(kube.apply(input as never, { fieldManager: 'test', prune: option as never }))
    expect(error).toBeInstanceOf(TypeError)
    expect(error.message).toContain(message)
    expect(sent).toEqual([])
  })

  it.each([
    ['that kubectl manages', { annotations: { [TOOLING]: 'kubectl/v1.34.3' } }, 'managed by kubectl/v1.34.3'],
    ['that is an ordinary Secret', { annotations: null }, `lacks the annotation ${TOOLING}`],
    ['with another id', { labels: { 'applyset.kubernetes.io/id': 'x' } }, 'may be a copy'],
    ['without kinds', { annotations: { [KINDS]: null } }, `lacks the annotation ${KINDS}`],
  ])('a parent %s', async (_, metadata, message) => {
    const { apply, run, failure, secrets, writes } = await setUp()
    await run(secrets.patch('shop', { metadata }))
    expect((await failure(apply([namespace('default'), A]))).message).toContain(message)
    expect(writes()).toEqual([])
  })
})
