import { readFileSync } from 'node:fs'
import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { runDemo } from './demo.ts'
import { Timeline } from './timeline.ts'

const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8')
const withoutTimes = (scene = '') => scene.replaceAll(/^ *[\d.]+ s| after [\d.]+ s$/gm, '')
const requestsOf = (client: string, scene = '') => scene.match(new RegExp(`(?<= s  ${client} +)[A-Z].*`, 'g')) ?? []

it('shows both clients with the same requests, and the excerpt in the README', async () => {
  const clock = new FakeClock()
  let text = ''
  const out = { isTTY: false, columns: 80, write: (chunk: string | Uint8Array) => ((text += String(chunk)), true) }
  let done = false
  const running = runDemo(clock, new Timeline(out, clock)).finally(() => (done = true))
  while (!done) await clock.step(20)
  await running

  const [, plain, cached, pinned, users, steadyLag, burst, saves, restart, memory] = text.trim().split('\n\n')
  for (const scene of [plain, cached, pinned, users, steadyLag, burst, saves, restart]) {
    expect(requestsOf('axios', scene)).not.toEqual([])
    expect(requestsOf('FreshRead', scene)).toEqual(requestsOf('axios', scene))
  }
  expect(plain).toMatch(/axios.*1\.9\.0: its own write/)
  expect(plain).toMatch(/FreshRead.*1\.9\.0: its own write/)
  expect(cached).toMatch(/axios.*1\.9\.0: stale/)
  expect(cached).toMatch(/FreshRead: 504 for \?resourceVersion=[1-9].*FreshRead .*1\.9\.1: its own write/s)
  expect(pinned).toMatch(/axios.*504 Timeout: Too large resource version: \d+, current: \d+ \(Retry-After: 1\)/)
  expect(pinned).toMatch(/FreshRead.*1\.9\.2: its own write/)
  expect(withoutTimes(users)).toBe(withoutTimes(/```text\n(20 users.*?)\n```/s.exec(readme)![1]))
  expect(steadyLag).toMatch(/axios.*429 Timeout: Too large resource version: .*\(Retry-After: 1\)/)
  expect(steadyLag).toMatch(/FreshRead: sends \?resourceVersion=\d+&.*FreshRead .*3 pods/s)
  expect(burst).toMatch(/axios.*\d+ of 20 lost.*429/)
  expect(burst).toMatch(/FreshRead.*all 20 created/)
  expect(saves).toMatch(/axios.*1 of 2 saves succeeded, replicas: 5/)
  expect(saves).toMatch(/FreshRead.*2 of 2 saves succeeded, replicas: 5/)
  expect(restart).toMatch(/axios.*ECONNREFUSED/)
  expect(restart).toMatch(/FreshRead.*created report-/)
  expect(memory).toMatch(/informer.*banner: none, stale/)
  expect(memory).toMatch(/KubeCache.*banner: sale, its own write, 0 requests/)
  expect(text).not.toContain('\u001b')
  expect(clock.pendingTimers).toBe(0)
})
