import { readFileSync } from 'node:fs'
import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { runDemo } from './demo.ts'
import { Timeline } from './timeline.ts'

const readme = readFileSync(new URL('../../README.md', import.meta.url), 'utf8')
const withoutTimes = (output: string) => output.replaceAll(/ *[\d.]+ m?s\b/g, '')

it('shows stale data to a plain client, a 504 to a pinned one, and its own write to FreshRead', async () => {
  const clock = new FakeClock()
  let text = ''
  const out = { isTTY: false, columns: 80, write: (chunk: string | Uint8Array) => ((text += String(chunk)), true) }
  let done = false
  const running = runDemo(clock, new Timeline(out, clock)).finally(() => (done = true))
  while (!done) await clock.step(20)
  await running
  expect(text).toMatch(/image checkout:1\.8\.2.*: stale/)
  expect(text).toMatch(/504 Timeout: Too large resource version: \d+, current: \d+ \(Retry-After: 1\)/)
  expect(text).toMatch(/image checkout:1\.9\.0.*: its own write/)
  expect(text).toMatch(/429 Timeout: Too large resource version: .*\(Retry-After: 1\)/)
  expect(text).toMatch(/FreshRead.*└─ cart-7d4b9c/)
  expect(text).toMatch(/429 Timeout: Too large resource version: (\d+),.*LIST pods\?resourceVersion=\1&/s)
  expect(text).toMatch(/consistent_read_total\{.*fallback="skipped".*\} 2/)
  expect(text).toMatch(/axios.*20 fresh lists, 20 fallbacks to etcd/)
  expect(text).toMatch(/FreshRead.*20 fresh lists, 0 fallbacks to etcd/)
  expect(text).toMatch(/axios.*\d+ of 20 lost.*429/)
  expect(text).toMatch(/FreshRead.*all 20 created/)
  expect(text).toMatch(/axios.*ECONNREFUSED/)
  expect(text).toMatch(/FreshRead.*1 report/)
  expect(text).toMatch(/informer.*banner: none, stale/)
  expect(text.trim()).toMatch(/KubeCache.*banner: sale, its own write, 0 requests.*$/)
  for (const quoted of /```text\n(.*?)\n```/s.exec(readme)![1]!.split('\n'))
    expect(withoutTimes(text)).toContain(withoutTimes(quoted))
  expect(text).not.toContain('\u001b')
  expect(clock.pendingTimers).toBe(0)
})
