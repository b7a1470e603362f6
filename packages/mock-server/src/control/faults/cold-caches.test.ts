import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished } from 'vitest'
import { widgetDefinition, WIDGETS } from '../../../../../test/support/widgets.ts'
import { explore, type RunContext } from '../../explore/explore.ts'
import { createKubeServer, type KubeServer } from '../../server/kube-server.ts'

const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a', namespace: 'default' } }
const post = (body: object) => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(body),
})

function start(options = {}) {
  const clock = new FakeClock()
  const kube = createKubeServer({ clock, coldCaches: true, ...options })
  onTestFinished(() => kube.close())
  return { clock, kube, status: async (path: string, init?: RequestInit) => (await kube.fetch(path, init)).status }
}

describe('coldCaches', () => {
  it('returns 404 until a CRD is established, then 429 for its first list', async () => {
    const { clock, kube, status } = start()
    await status(CRDS, post(widgetDefinition()))
    expect(await status(WIDGETS, post(widget))).toBe(404)
    await clock.step(10_000)
    const first = await kube.fetch(WIDGETS)
    expect([first.status, first.headers.get('retry-after')]).toEqual([429, '1'])
    expect(await status(WIDGETS, post(widget))).toBe(201)
    await clock.step(1000)
    expect(await (await kube.fetch(WIDGETS)).json()).toMatchObject({ items: [widget] })
  })

  it('applies to loaded CRDs and again after a restart, but not to built-in kinds', async () => {
    const { clock, kube, status } = start()
    await kube.load([widgetDefinition(), widget])
    for (let round = 0; round < 2; round++) {
      expect([await status(WIDGETS), await status('/api/v1/pods')]).toEqual([429, 200])
      await clock.step(1000)
      expect(await status(WIDGETS)).toBe(200)
      await kube.control.restart()
    }
  })

  it('is turned on by the schedule event "cold", and off by clearFaults()', async () => {
    const { kube, status } = start({ coldCaches: false })
    await kube.load(widgetDefinition())
    kube.control.schedule('2 cold')
    expect([await status(WIDGETS), await status(WIDGETS)]).toEqual([200, 429])
    kube.control.clearFaults()
    await kube.control.restart()
    expect(await status(WIDGETS)).toBe(200)
  })
})

describe("explore's cold fault", () => {
  const schedules = { faults: ['cold'] } as const
  const eventually = async (kube: KubeServer) =>
    expect((await kube.dump()).filter(({ kind }) => kind === 'Widget')).toHaveLength(1)
  const installer =
    (waits: boolean) =>
    async ({ fetch }: RunContext) => {
      if (!(await fetch(CRDS, post(widgetDefinition()))).ok) return
      while (waits && !(await (await fetch(CRDS)).text()).includes('"type":"Established","status":"True"')) {
        await new Promise((resolve) => setTimeout(resolve, 200))
      }
      await fetch(WIDGETS, post(widget))
    }

  it('finds an installer that does not wait for its CRD', async () => {
    await expect(explore({ run: installer(false), eventually, schedules })).rejects.toThrow(/'1 cold'[^]*404/)
  })

  it('passes an installer that waits for its CRD', async () => {
    expect(await explore({ run: installer(true), eventually, schedules })).toMatchObject({ unmet: [] })
  })

  it('finds an operator that gives up on its first list', async () => {
    const run = async ({ fetch }: RunContext) => (await fetch(WIDGETS)).ok && fetch(WIDGETS, post(widget))
    const setup = (kube: KubeServer) => kube.load(widgetDefinition())
    await expect(explore({ setup, run, eventually, schedules })).rejects.toThrow(/'1 cold'[^]*429/)
  })
})
