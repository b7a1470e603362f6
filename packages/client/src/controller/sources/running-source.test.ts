import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { item, manualServer } from '../../../test/support/stubs/manual-server.ts'
import { Controller, KubeError } from '../../index.ts'

/** Runs a controller whose reconciles write, and whose source is an informer with the object `a`. */
async function start(waitForSession: () => Promise<void>) {
  const { clock, write, follow } = manualServer([item('a', 5)])
  const { informer } = await follow()
  vi.spyOn(informer, 'waitForSession').mockImplementation(waitForSession)
  const log: string[] = []
  const controller = new Controller({ for: informer, independentKeys: true, reconcile: () => write(item('a', 6)) })
    .on('reconciled', (key) => log.push(key))
    .on('error', (error) => log.push((error as Error).message))
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  void controller.run({ signal: stop.signal })
  await clock.step(0)
  const reconcileAgain = (): Promise<void> => {
    controller.enqueue('default/a')
    return clock.step(10)
  }
  return { clock, log, reconcileAgain }
}

describe('after a reconcile that writes', () => {
  it("a key waits for the informer's waitForSession()", async () => {
    let catchUp!: () => void
    const { clock, log, reconcileAgain } = await start(() => new Promise((resolve) => (catchUp = resolve)))
    await reconcileAgain()
    expect(log).toEqual(['default/a'])
    catchUp()
    await clock.step(10)
    expect(log).toEqual(['default/a', 'default/a'])
  })

  it('a wait for a resource that no longer exists is reported once, and holds up no key', async () => {
    const { log, reconcileAgain } = await start(() =>
      Promise.reject(new KubeError(404, { kind: 'Status', message: 'no CRD' })),
    )
    await reconcileAgain()
    await reconcileAgain()
    expect(log).toEqual(['default/a', 'no CRD', 'default/a', 'default/a'])
  })
})
