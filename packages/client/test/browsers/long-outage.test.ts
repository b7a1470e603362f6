import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { expect, it } from 'vitest'
import { bundle } from '../../../../test/support/browser/bundle.ts'
import { describeBrowsers } from '../../../../test/support/browser/describe-browsers.ts'

await describeBrowsers(['chromium'], (tab) => {
  it('waits once for a closed port, and succeeds as soon as it has opened', async () => {
    await using server = createKubeServer()
    await using pages = createKubeServer()
    const recover = { ...pages, handle: pages.handle.bind(pages) }
    await using site = await serve({ server: recover })
    await using api = await serve({ server, corsAllowedOrigins: [`^${site.url}$`] })
    const endOutage = server.control.outage()
    recover.handle = async (request) => {
      if (request.path === '/recover') await endOutage()
      return pages.handle(request)
    }

    const script = await bundle(new URL('long-outage-page.ts', import.meta.url))
    expect(await tab().run(script, `${site.url}/livez?server=${api.url}`)).toEqual({
      first: { error: 'TypeError', reason: 'deadline', sent: expect.toSatisfy((sent: number) => sent > 1) },
      read: { error: 'TypeError', reason: 'outage', sent: 1 },
      write: { error: 'TypeError', reason: 'outage', sent: 0 },
      recovered: { sent: 1 },
    })
  }, 120_000)
})
