// Saves edits through YAML text, so the server's defaults and omitted fields take part.
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { crd, deployment } from '../../../../../test/support/objects.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { EditConflictError, type KubeObject, mergeEdit, retryOnConflict } from '../../index.ts'
import { formatManifests, parseManifests } from '../../yaml.ts'

const server = startTableServer()
const kube = server.client()
const GROUP = 'edits.example.com'

beforeAll(() => kube.apply(crd('Widget', { group: GROUP }), { fieldManager: 'test' }))
afterAll(() => server.close())

interface Case {
  readonly resource: string
  readonly object: KubeObject & Record<string, unknown>
  readonly edit: readonly [before: string, after: string]
  /** A colleague's merge patches, of another field and of the edited one. */
  readonly compatible: object
  readonly conflicting: object
  /** Parts of the saved object's YAML. */
  readonly saved: readonly string[]
  readonly path: string
}

const CASES: readonly Case[] = [
  {
    resource: 'deployments',
    object: { ...deployment('edited') },
    edit: ['terminationGracePeriodSeconds: 30', 'terminationGracePeriodSeconds: 5'],
    compatible: { spec: { replicas: 7 } },
    conflicting: { spec: { template: { spec: { terminationGracePeriodSeconds: 9 } } } },
    saved: ['terminationGracePeriodSeconds: 5', 'replicas: 7'],
    path: 'spec.template.spec.terminationGracePeriodSeconds',
  },
  {
    resource: 'secrets',
    object: { apiVersion: 'v1', kind: 'Secret', stringData: { password: 'old', token: 'old' } },
    edit: ['type: Opaque', 'type: Opaque\nstringData: { password: pä€ }'],
    compatible: { stringData: { token: 'rotated' } },
    conflicting: { stringData: { password: 'rotated' } },
    saved: [`password: ${Buffer.from('pä€').toString('base64')}`, `token: ${btoa('rotated')}`],
    path: 'data.password',
  },
  {
    resource: 'services',
    object: { apiVersion: 'v1', kind: 'Service', spec: { ports: [{ name: 'http', port: 80 }] } },
    edit: ['targetPort: 80', 'targetPort: 8080'],
    compatible: {
      spec: {
        ports: [
          { name: 'http', port: 80 },
          { name: 'metrics', port: 9090 },
        ],
      },
    },
    conflicting: { spec: { ports: [{ name: 'http', port: 80, targetPort: 81 }] } },
    saved: ['targetPort: 8080', 'name: metrics'],
    path: 'spec.ports.http.targetPort',
  },
  {
    resource: 'widgets',
    object: { apiVersion: `${GROUP}/v1`, kind: 'Widget', spec: { id: 9007199254740993n, colour: 'red' } },
    edit: ['colour: red', 'colour: blue'],
    compatible: { status: { phase: 'Ready' } },
    conflicting: { spec: { colour: null } },
    saved: ['colour: blue', 'id: 9007199254740993', 'phase: Ready'],
    path: 'spec.colour',
  },
]

describe.each(CASES)('an edit of $resource', ({ resource, object, edit, compatible, conflicting, saved, path }) => {
  const client = kube.resource<KubeObject>(object.apiVersion!, resource, { namespace: 'default' })

  async function editDuring(patch: object): Promise<() => Promise<KubeObject>> {
    const original = await client.create({ ...object, metadata: { generateName: 'edited-' } })
    const name = original.metadata!.name!
    const edited = parseManifests(formatManifests([original]).replace(...edit))[0]!
    await client.patch(name, patch, 'merge')
    return () => retryOnConflict(async () => client.update(mergeEdit(original, edited, await client.get(name))))
  }

  it("keeps a colleague's change, and changes nothing if it is saved again", async () => {
    const save = await editDuring(compatible)
    const first = await save()
    for (const part of saved) expect(formatManifests([first])).toContain(part)
    expect(await save()).toEqual(first)
  })

  it("reports a colleague's change of the same field, and can continue from it", async () => {
    const save = await editDuring(conflicting)
    const error = (await save().catch((thrown: unknown) => thrown)) as EditConflictError
    expect(error).toBeInstanceOf(EditConflictError)
    expect(error.paths).toEqual([path.split('.')])
    const stored = await client.update(mergeEdit(error.current, error.merged, error.current))
    expect(formatManifests([stored])).toContain(saved[0])
  })
})
