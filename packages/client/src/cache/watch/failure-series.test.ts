import { describe, expect, it, onTestFinished } from 'vitest'
import { bookmark, manualServer } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { delay } from '../../lib/clock.ts'
import { abortable } from '../../lib/deadline.ts'
import { Informer, type InformerOptions } from '../informer.ts'

type Server = ReturnType<typeof manualServer>

/** Starts an informer without an `error` listener. */
function follow(server: Server, options: InformerOptions<object> = {}) {
  const informer = new Informer(server.maps, { watchList: false, ...options }).start()
  onTestFinished(() => informer.stop())
  return informer
}

function respondToAll({ overrides }: Server, respond: (request: Request) => Response | Promise<Response>) {
  for (const kind of ['list', 'watch', 'watch-list', 'probe']) overrides.set(kind, respond)
}

const forbid = (server: Server) => respondToAll(server, () => statusResponse(403))
const failWatch = (server: Server, code: number) => server.send('ERROR', { kind: 'Status', code })
const failures = ({ warnings }: Server) => warnings.filter((warning) => warning.includes('fails and keeps retrying'))

async function untilWatching({ watches, clock }: Server) {
  while (watches.size === 0) await clock.step(1000)
}

/** Returns a server whose informer has warned of a 403, and has just recovered. */
async function recovered() {
  const server = manualServer()
  forbid(server)
  follow(server)
  await server.clock.step(10_000)
  server.overrides.clear()
  await untilWatching(server)
  return server
}

describe('a second 403', () => {
  it.each<[string, (server: Server) => Promise<unknown>]>([
    ['has lasted', ({ clock }) => clock.step(30_000)],
    ['has delivered a change', (server) => server.send('BOOKMARK', bookmark(11))],
    [
      'a proxy has cut several times',
      async (server) => {
        await server.clock.step(20_000)
        await server.endWatch()
        await untilWatching(server)
        await server.clock.step(20_000)
      },
    ],
  ])('warns again after a watch that %s', async (_, beHealthy) => {
    for (const end of [(server: Server) => server.endWatch(), (server: Server) => failWatch(server, 503)]) {
      const server = await recovered()
      await beHealthy(server)
      forbid(server)
      await end(server)
      await server.clock.step(600_000)
      expect(failures(server)).toHaveLength(2)
    }
  })

  it('does not warn again while each watch fails as soon as it has opened', async () => {
    const server = await recovered()
    for (const _ of Array(10)) {
      await failWatch(server, 403)
      await untilWatching(server)
    }
    expect(failures(server)).toHaveLength(1)
  })
})

describe('after a healthy watch', () => {
  it.each([410, 503])('one %i causes no warning, and does not hide a later 403', async (code) => {
    const server = await recovered()
    await server.clock.step(45_000)
    await failWatch(server, code)
    expect(failures(server)).toHaveLength(1)
    forbid(server)
    await server.clock.step(10_000)
    expect(failures(server).slice(1)).toEqual([expect.stringContaining('403')])
  })

  it("the deadline of a program's own fetch causes no warning", async () => {
    const server = manualServer()
    follow(server)
    for (const _ of Array(5)) {
      await untilWatching(server)
      await server.clock.step(30_000)
      for (const body of server.watches) body.error(new DOMException('Timed out', 'TimeoutError'))
      server.watches.clear()
    }
    expect(failures(server)).toEqual([])
  })
})

describe('a server that never responds', () => {
  const silence = ({ signal }: Request) => abortable(new Promise<Response>(() => {}), signal)

  it.each([false, true])('causes one warning, at the first timeout of a list (watchList: %s)', async (watchList) => {
    const server = manualServer()
    respondToAll(server, silence)
    follow(server, { watchList })
    await server.clock.step(watchList ? 185_000 : 125_000)
    expect(failures(server)).toEqual([expect.stringContaining('imed out')])
    await server.clock.step(3_600_000)
    expect(failures(server)).toHaveLength(1)
  })

  it('causes a warning if it stops responding after the load', async () => {
    const server = await recovered()
    await server.clock.step(30_000)
    respondToAll(server, silence)
    await server.endWatch()
    await server.clock.step(3_600_000)
    expect(failures(server)).toHaveLength(2)
  })

  it('does not hide a 403 that follows', async () => {
    const server = manualServer()
    respondToAll(server, silence)
    follow(server)
    await server.clock.step(100_000)
    forbid(server)
    await server.clock.step(600_000)
    expect(failures(server)).toEqual([expect.stringContaining('imed out'), expect.stringContaining('403')])
  })

  it("causes a warning at a gateway's third slow error", async () => {
    const server = manualServer()
    respondToAll(server, () => delay(server.clock, 60_000, undefined).then(() => statusResponse(500)))
    follow(server)
    await server.clock.step(170_000)
    expect(failures(server)).toEqual([])
    await server.clock.step(3_600_000)
    expect(failures(server)).toHaveLength(1)
  })
})
