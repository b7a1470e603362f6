import { describe, expect, it } from 'vitest'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { ApplyError, type ApplyOptions } from './apply-manifests.ts'

const CRD = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: { group: 'example.com', names: { kind: 'Widget' } },
}
const ESTABLISHED = { ...CRD, status: { conditions: [{ type: 'Established', status: 'True' }] } }
const WIDGET = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'w' } }
const WIDGETS = { name: 'widgets', kind: 'Widget', namespaced: true }

/** A server for CRDs and Widgets. Each test decides how it responds to a write of a Widget. */
function setUp(writeWidget: (url: URL) => Response = () => Response.json(WIDGET), crd: object = ESTABLISHED) {
  const discovery = { widgets: WIDGETS }
  const { kube, clock, requests } = stubClient((url) => {
    if (url.pathname === '/apis/example.com/v1') return Response.json({ resources: [discovery.widgets] })
    if (url.pathname === '/apis/apiextensions.k8s.io/v1') {
      return Response.json({ resources: [{ name: 'customresourcedefinitions', kind: CRD.kind, namespaced: false }] })
    }
    if (url.searchParams.has('watch')) return statusResponse(403)
    return url.pathname.includes('customresourcedefinitions') ? Response.json(crd) : writeWidget(url)
  })
  /** Returns the applied objects or the error, or `'pending'` if the call takes longer than `ms`. */
  const apply = async (objects: KubeObject[], ms = 0, options?: Partial<ApplyOptions>): Promise<unknown> => {
    const result = kube.apply(objects, { fieldManager: 'test', ...options }).catch((error: unknown) => error)
    await clock.step(ms)
    return Promise.race([result, 'pending'])
  }
  const writes = (): string[] =>
    requests.filter(({ method }) => method === 'PATCH').map(({ url }) => url.replace(/^.*\/v1/, ''))
  return { apply, writes, discovery, clock }
}

describe('a 404', () => {
  it('is retried for a kind whose CRD is in the manifest', async () => {
    const { apply, clock } = setUp(() => (clock.now() - start < 5000 ? statusResponse(404) : Response.json(WIDGET)))
    const start = clock.now()
    expect(await apply([WIDGET, CRD], 10_000)).toEqual([WIDGET, ESTABLISHED])
  })

  it.each([
    [59_000, 'pending'],
    [70_000, expect.any(ApplyError)],
  ])('that lasts is retried for a minute: after %i ms', async (ms, result) => {
    expect(await setUp(() => statusResponse(404)).apply([WIDGET, CRD], ms)).toEqual(result)
  })

  it.each([
    ['another kind', [WIDGET], statusResponse(404)],
    ['a missing namespace', [WIDGET, CRD], statusResponse(404, { details: { name: 'shop', kind: 'namespaces' } })],
  ])('fails at once for %s', async (_, objects, response) => {
    const { apply, writes } = setUp(() => response.clone())
    expect(await apply(objects)).toMatchObject({ failures: [{ object: WIDGET, position: 1, error: { code: 404 } }] })
    expect(writes()).toHaveLength(objects.length)
  })

  it.each([
    ['scope', { namespaced: false }, '/widgets/w'],
    ['plural', { name: 'gizmos' }, '/namespaces/default/gizmos/w'],
  ])('is retried once if the CRD has changed its %s', async (_, change, path) => {
    const { apply, writes, discovery } = setUp(({ pathname }) => {
      discovery.widgets = { ...WIDGETS, ...change }
      return pathname.endsWith(`/v1${path}`) ? Response.json(WIDGET) : statusResponse(404)
    })
    expect(await apply([WIDGET])).toEqual([WIDGET])
    expect(writes().at(-1)).toBe(`${path}?fieldManager=test`)
  })
})

it("does not retry a new kind's other errors", async () => {
  expect(await setUp(() => statusResponse(422)).apply([WIDGET, CRD])).toMatchObject({ errors: [{ code: 422 }] })
})

it('sends each object once in a dry run, without waiting for its CRD', async () => {
  const { apply, writes } = setUp(undefined, CRD)
  await apply([WIDGET, CRD], 0, { dryRun: 'All' })
  expect(writes().map((url) => url.replace(/\?.*dryRun=All.*/, ' (dry)'))).toEqual([
    '/customresourcedefinitions/widgets.example.com (dry)',
    '/namespaces/default/widgets/w (dry)',
  ])
})

it.each([
  [undefined, 'no status'],
  [{ conditions: [{ type: 'NamesAccepted', status: 'False', message: 'name is in use' }] }, 'name is in use'],
])('reports why a CRD with the status %j is not established', async (status, reason) => {
  const error = (await setUp(undefined, { ...CRD, status }).apply([CRD], 60_000)) as ApplyError
  expect(error.message).toContain(`CRD widgets.example.com to be established (${reason})`)
})

it.each([
  [10, '10. Widget shop/w: denied'],
  [12, 'and 2 more'],
])('lists at most ten of %i failures in the message', (count, lastLine) => {
  const object = { ...WIDGET, metadata: { name: 'w', namespace: 'shop' } }
  const failures = Array.from({ length: count }, (_, index) => ({
    object,
    position: index + 1,
    error: new Error('denied'),
  }))
  const lines = new ApplyError(failures, [CRD]).message.split('\n')
  expect(lines[0]).toBe(`${count} of ${count + 1} objects were not applied`)
  expect(lines.at(-1)).toBe(lastLine)
})
