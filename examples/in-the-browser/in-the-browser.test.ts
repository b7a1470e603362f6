import { serve } from '@freshread/mock-server/http'
import { expect, it, onTestFinished } from 'vitest'
import { bundle } from '../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../test/support/browser/describe-browsers.ts'
import { ENGINES } from '../../test/support/browser/engines.ts'
import type { ClientOutcome } from './client.ts'
import type { InformerOutcome } from './informer.ts'
import type { Outcome } from './page.ts'

await describeBrowsers(ENGINES, (tab) => {
  const outcomeOf = async (file: string, url?: string): Promise<unknown> =>
    tab().run(await bundle(new URL(file, import.meta.url)), url)

  it('reads its own write in a page once the frozen cache thaws, and a watch delivers it', async () => {
    const outcome = (await outcomeOf('page.ts')) as Outcome
    expect(outcome).toEqual({
      stale: 'info',
      fresh: 'debug',
      waits: 1,
      waitedMs: expect.any(Number),
      watched: ['MODIFIED settings debug'],
    })
    expect(outcome.waitedMs).toBeGreaterThanOrEqual(4000)
  })

  it('pins, waits, watches and informs in a page, over xhr and fetch, and leaves nothing open', async () => {
    expect(await outcomeOf('client.ts')).toEqual({
      fresh: '2',
      aborted: 'CanceledError',
      timersAfterAbort: -1,
      deleted: 404,
      told: ['add b 1', 'update b 2', 'add c 1'],
      watched: ['ADDED', 'ADDED'],
      watchesLeft: 0,
      timersLeft: 0,
    } satisfies ClientOutcome)
  })

  it('receives each change from a server on a port', async () => {
    const { url, close } = await serve({ port: 0 })
    onTestFinished(close)
    // Any document of the server gives the script its origin.
    expect(await outcomeOf('informer.ts', `${url}/readyz`)).toEqual({ told: ['a', 'b'] } satisfies InformerOutcome)
  })

  it('reaches a pod of a cluster in the page', async () => {
    expect(await outcomeOf('cluster-page.ts')).toEqual({ log: 'listening\n', stdout: 'input', proxied: 'hello' })
  })
})
