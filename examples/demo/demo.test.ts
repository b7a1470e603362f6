import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { runDemo } from './demo.ts'
import { Timeline } from './timeline.ts'

const requestsOf = (client: string, scene = '') => scene.match(new RegExp(`(?<= s  ${client} +)[A-Z].*`, 'g')) ?? []

it('shows both clients with the same requests, and ends with their results', async () => {
  const clock = new FakeClock()
  let text = ''
  const out = { isTTY: false, columns: 80, write: (chunk: string | Uint8Array) => ((text += String(chunk)), true) }
  let done = false
  const running = runDemo(clock, new Timeline(out, clock)).finally(() => (done = true))
  while (!done) await clock.step(20)
  await running

  const [, cached, pinned, users, steadyLag, burst, saves, restart, memory, summary] = text.trim().split('\n\n')
  for (const scene of [cached, pinned, users, steadyLag, burst, saves, restart]) {
    expect(requestsOf('axios', scene)).not.toEqual([])
    expect(requestsOf('FreshRead', scene)).toEqual(requestsOf('axios', scene))
  }
  expect(cached).toMatch(/axios.*checkout:\S+, stale/)
  expect(cached).toMatch(/FreshRead: 504 for \?resourceVersion=[1-9].*FreshRead .*1\.9\.1, fresh/s)
  expect(pinned).toMatch(/axios.*504 Timeout: Too large resource version: \d+, current: \d+ \(Retry-After: 1\)/)
  expect(pinned).toMatch(/FreshRead.*1\.9\.2, fresh/)
  expect(users).toMatch(/axios.*20 stale, 0 from etcd.*FreshRead.* 0 stale, 0 from etcd/s)
  expect(steadyLag).toMatch(/axios.*429 Timeout: Too large resource version: .*\(Retry-After: 1\)/)
  expect(steadyLag).toMatch(/FreshRead: sends \?resourceVersion=\d+&.*FreshRead .*3 pods/s)
  expect(burst).toMatch(/axios.*\d+ of 20 lost.*429/)
  expect(burst).toMatch(/FreshRead.*all 20 created/)
  expect(saves).toMatch(/axios.*1 of 2 saved, replicas: 5/)
  expect(saves).toMatch(/FreshRead.*2 of 2 saved, replicas: 5/)
  expect(restart).toMatch(/axios.*ECONNREFUSED/)
  expect(restart).toMatch(/FreshRead.*created report-/)
  expect(memory).toMatch(/informer.*banner: none, stale/)
  expect(memory).toMatch(/KubeCache.*banner: sale, its own write, 0 requests/)
  expect(summary!.split('\n').map((line) => line.split(/ {2,}/))).toEqual([
    ['Scene', 'Plain axios', 'FreshRead'],
    ['A cached read', 'checkout:1.8.2, stale', 'checkout:1.9.1, fresh'],
    ['A read pinned by hand', '504 Timeout', 'checkout:1.9.2, fresh'],
    ['20 users in a stall', '20 stale, 0 from etcd', '0 stale, 0 from etcd'],
    ['A list under lag', '429 Timeout', '3 pods'],
    ['A throttled burst', expect.stringMatching(/^\d+ of 20 lost$/), 'all 20 created'],
    ['Two saves, one 429', '1 of 2 saved, replicas: 5', '2 of 2 saved, replicas: 5'],
    ['A restart', 'connect ECONNREFUSED', expect.stringMatching(/^created report-/)],
  ])
  expect(text).not.toContain('\u001b')
  expect(clock.pendingTimers).toBe(0)
})
