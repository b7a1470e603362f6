import { MeterProvider } from '@opentelemetry/sdk-metrics'
import { describe, expect, it, onTestFinished } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { Controller, Informer } from '../../index.ts'
import { attachControllerMetrics } from './opentelemetry-controller.ts'

function setup() {
  const server = startTableServer()
  onTestFinished(() => server.close())
  const warnings: string[] = []
  const maps = server.client({ warn: (message) => warnings.push(message) }).resource('v1', 'configmaps')
  const create = (name?: string) =>
    new Controller({ ...(name && { name }), for: new Informer(maps), async reconcile() {} })
  const shared = new MeterProvider()
  const attach = (controller: Controller, meterProvider = shared) =>
    attachControllerMetrics(controller, { meterProvider })
  return { warnings, create, attach }
}

it.each([
  [undefined, 'configmaps'],
  ['sync', 'sync'],
])('warns once if several controllers have the name %s', (given, name) => {
  const { warnings, create, attach } = setup()
  for (let count = 0; count < 3; count++) attach(create(given))
  expect(warnings).toEqual([expect.stringMatching(`controllers named "${name}".* option "name"`)])
})

it('warns of a second controller after a stopped one is detached', async () => {
  const { warnings, create, attach } = setup()
  const stopped = create()
  const detach = attach(stopped)
  await stopped.run({ signal: AbortSignal.abort() })
  attach(create())
  detach()
  attach(create())
  expect(warnings).toHaveLength(1)
})

describe('does not warn', () => {
  it('of different names', () => {
    const { warnings, create, attach } = setup()
    for (const name of [undefined, 'a', 'b']) attach(create(name))
    expect(warnings).toEqual([])
  })

  it('of different providers', () => {
    const { warnings, create, attach } = setup()
    attach(create())
    attach(create(), new MeterProvider())
    expect(warnings).toEqual([])
  })

  it('of one controller that is attached twice', () => {
    const { warnings, create, attach } = setup()
    const controller = create()
    attach(controller)
    attach(controller)
    expect(warnings).toEqual([])
  })

  it('of the successor of a detached controller', () => {
    const { warnings, create, attach } = setup()
    attach(create())()
    attach(create())
    expect(warnings).toEqual([])
  })

  it('of the successor of a stopped controller', async () => {
    const { warnings, create, attach } = setup()
    const first = create()
    attach(first)
    const stop = new AbortController()
    const running = first.run({ signal: stop.signal })
    await first.whenIdle()
    stop.abort()
    attach(create())
    await running
    expect(warnings).toEqual([])
  })
})
