import { expect, it } from 'vitest'
import { NOT_YET, type Scripted, configMap } from '../../test/support/stubs/scripted.ts'
import { LIST, OBJECT, after, setup, write } from '../../test/support/stubs/scripted-session.ts'
import { attachDebugLog } from './debug-log.ts'

it('logs each attempt, its pin and the reason for a wait, until it is detached', async () => {
  const { fetch, clock, session } = setup([configMap('a', '7'), NOT_YET, configMap('a', '7')])
  await fetch(LIST, write)
  const lines: string[] = []
  const detach = attachDebugLog(session, (line) => lines.push(line))
  await after(clock, 4000, fetch(`${OBJECT}?resourceVersion=0`))
  detach()
  await fetch(OBJECT)
  expect(lines).toEqual([
    `freshread #1 GET ${OBJECT}?resourceVersion=7 (attempt 1, pin 7)`,
    'freshread #1 504 after 3000 ms, Retry-After 1000 ms',
    'freshread #1 waiting 1000 ms: the watch cache is behind',
    `freshread #1 GET ${OBJECT}?resourceVersion=7 (attempt 2, pin 7)`,
    'freshread #1 200 after 0 ms',
  ])
})

it('logs no credentials from the URL, headers, body or error message', async () => {
  const { fetch, session } = setup([(url) => expect.unreachable(url.href)])
  const lines: string[] = []
  attachDebugLog(session, (line) => lines.push(line))
  const init = { method: 'POST', body: 'hunter2', headers: { authorization: 'Bearer hunter2' } }
  await expect(fetch('https://me:hunter2@h/api/v1/pods?token=hunter2#hunter2', init)).rejects.toThrow('hunter2')
  expect(lines).toHaveLength(2)
  expect(lines.join()).not.toContain('hunter2')
})

it.each(['a recovery', 'its time limit'])('counts and logs the time of a hold that ends with %s', async (end) => {
  const respond = (): Scripted => (clock.now() < 5000 || end !== 'a recovery' ? { status: 502 } : configMap('a', '7'))
  const { fetch, clock, session } = setup([respond], {
    waitForServerMs: end === 'a recovery' ? 60_000 : 5000,
    warn() {},
  })
  await fetch(LIST, write)
  const lines: string[] = []
  attachDebugLog(session, (line) => lines.push(line))
  await after(clock, 6000, fetch(LIST, write))
  expect(session.stats().waitedMs).toBe(5000)
  expect(lines.slice(0, 2)).toEqual([
    'freshread #1 holding the write: the server is unavailable',
    'freshread #1 held for 5000 ms',
  ])
})
