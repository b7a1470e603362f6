// Runs the samples of docs/client/editing.md that save a form or a text.
import { describe, expect, test, vi } from 'vitest'
import { type KubeObject, type ResourceClient, mergeEdit } from '../../packages/client/src/index.ts'
import { formatManifests } from '../../packages/client/src/yaml.ts'
import { deployment } from '../support/objects.ts'
import { axiosWithSession, startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleWith } from './sample-folder.ts'

const sample = (text: string) => sampleWith('docs/client/editing.md', text)
const env = [{ name: 'A', value: '1' }]

async function start() {
  const cluster = await startSampleCluster()
  const deployments = cluster.kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  const original = await deployments.create(deployment('web', 'web', {}, { env }) as KubeObject)
  const changePods = (spec: object) => deployments.patch('web', { spec: { template: { spec } } }, 'strategic')
  return { ...cluster, deployments, original, changePods }
}

describe('the form', () => {
  type Form = { replicas: number; tolerations: object[] }
  type Sample = { toForm: (object: object) => Form; toEdited: (original: object, form: Form) => KubeObject }

  test('changes nothing if the user changes nothing', async () => {
    const { original } = await start()
    const { toForm, toEdited } = await importSample<Sample>(sample('function toForm'))
    expect(toEdited(original, toForm(original))).toEqual(original)
  })

  test("keeps the fields that it lacks, and a colleague's value for its untouched blank", async () => {
    const { original, changePods } = await start()
    const { toForm, toEdited } = await importSample<Sample>(sample('function toForm'))
    const current = await changePods({ tolerations: [{ key: 'gpu', operator: 'Exists' }] })

    const merged = mergeEdit(original, toEdited(original, { ...toForm(original), replicas: 5 }), current)

    expect(merged.spec).toEqual({ ...current.spec, replicas: 5 })
  })

  test('saves a list that the user has changed in place', async () => {
    const original = await (await start()).changePods({ tolerations: [{ key: 'a' }] })
    const { toForm, toEdited } = await importSample<Sample>(sample('function toForm'))
    const current = structuredClone(original)
    const form = toForm(original)
    form.tolerations.push({ key: 'b' })

    const merged = mergeEdit(original, toEdited(original, form), current)

    expect(merged.spec.template.spec?.tolerations).toEqual([{ key: 'a' }, { key: 'b' }])
  })
})

describe('saveText', () => {
  type Sample = { saveText: (resource: ResourceClient, original: object, text: string) => Promise<KubeObject> }

  async function save(edit: (text: string) => string) {
    const { deployments, original } = await start()
    const { saveText } = await importSample<Sample>(sample('function saveText'))
    return saveText(deployments, original, edit(formatManifests([original])))
  }

  test('saves a change', async () => {
    expect(await save((text) => text.replace('replicas: 1', 'replicas: 2'))).toMatchObject({ spec: { replicas: 2 } })
  })

  test('keeps the finalizers and owners that a pasted manifest omits, and removes deleted lines', async () => {
    const { deployments } = await start()
    const { saveText } = await importSample<Sample>(sample('function saveText'))
    const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: 'u' }]
    const original = await deployments.patch(
      'web',
      { metadata: { finalizers: ['x.io/theirs'], ownerReferences } },
      'merge',
    )
    const pasted = { ...original, metadata: { name: 'web', finalizers: ['x.io/mine'] } }
    const saved = await saveText(deployments, original, formatManifests([pasted]))
    expect(saved.metadata).toMatchObject({ finalizers: ['x.io/theirs', 'x.io/mine'], ownerReferences })

    const text = formatManifests([saved]).replace(/^ +- x.io\/theirs\n/m, '')
    expect((await saveText(deployments, saved, text)).metadata!.finalizers).toEqual(['x.io/mine'])
  })

  test.each<[string, (text: string) => string, string]>([
    ['a misspelled key', (text) => text.replace(' env:', ' envs:'), 'unknown field'],
    ['a repeated key', (text) => text.replace(/^( +)image: web$/m, '$&\n$1env: []'), 'repeats the key "env"'],
    ['a copy of another version', (text) => text.replace('resourceVersion: "', '$&1'), 'from another version'],
    ['an empty text', () => '', 'exactly one object'],
    ['a second object', (text) => `${text}---\n${text}`, 'exactly one object'],
  ])('refuses %s', async (_, edit, message) => {
    await expect(save(edit)).rejects.toThrow(message)
  })
})

test('the axios sample refuses a misspelled key', async () => {
  const { url, kube } = await startSampleCluster()
  const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const original = await configMaps.create({ metadata: { name: 'settings' }, data: { a: '1' } })
  vi.stubGlobal('http', (await axiosWithSession(url)).http).stubGlobal('original', original)
  vi.stubGlobal('edited', { ...original, data: undefined, date: original.data })

  await expect(importSample(sample('http.put'))).rejects.toThrow('400')
})

describe('a conflict', () => {
  /** Saves an edit, and returns the message that the editor is reopened with. */
  async function messageOf(resource: ResourceClient, original: KubeObject, edited: object) {
    const openEditor = vi.fn()
    vi.stubGlobal('resource', resource).stubGlobal('openEditor', openEditor)
    const { save } = await importSample<{ save: (...args: unknown[]) => Promise<void> }>(sample('openEditor'))
    await save(original.metadata?.name, original, edited)
    return openEditor.mock.calls[0]![2] as string
  }

  test("shows the colleague's whole list, from which a rule was revoked", async () => {
    const { kube } = await startSampleCluster()
    const roles = kube.resource('rbac.authorization.k8s.io/v1', 'roles', { namespace: 'default' })
    const rule = (resource: string, verb: string) => ({ verbs: [verb], apiGroups: [''], resources: [resource] })
    const original = await roles.create({
      metadata: { name: 'a' },
      rules: [rule('pods', 'get'), rule('secrets', 'get')],
    })
    const { rules } = await roles.patch('a', { rules: [rule('pods', 'get')] })

    const message = await messageOf(roles, original, {
      ...original,
      rules: [rule('pods', 'list'), rule('secrets', 'get')],
    })

    expect(message).toContain(`rules: ${JSON.stringify(rules)}`)
  })

  test.each([
    [{ image: 'theirs' }, '"image":"web"', '"image":"mine"', 'containers.c.image: "theirs"'],
    [{ env: null }, '"value":"1"', '"value":"2"', 'containers.c.env.A: removed'],
  ])("shows the colleague's change %j of a named item", async (change, before, after, expected) => {
    const { deployments, original, changePods } = await start()
    await changePods({ containers: [{ name: 'c', ...change }] })
    const edited = JSON.parse(JSON.stringify(original).replace(before, after)) as object

    expect(await messageOf(deployments, original, edited)).toContain(expected)
  })
})
