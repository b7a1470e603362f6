import { FakeClock } from '@freshread/mock-server'
import axios from 'axios'
import { afterAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { createHttp } from '../src/http.ts'
import { addSetting, listSettings } from '../src/settings.ts'
import { baseURL, server } from './server.ts'

const plainHttp = axios.create({ baseURL })

/** Creates an axios instance with FreshRead. The server's cache catches up when the session waits to retry. */
function withFreshRead() {
  // Only the session gets the fake clock, because MSW delivers requests in real time. `random` removes the jitter.
  const clock = new FakeClock()
  const { http, session } = createHttp(baseURL, { clock, random: () => 0 })
  onTestFinished(() => session.close()) // or a failed test's retry could reach the next test

  const statuses: number[] = []
  const waits: number[] = []
  session.on('response', ({ status }) => statuses.push(status))
  session.on('wait', ({ delayMs }) => {
    waits.push(delayMs)
    server.control.thaw()
    void clock.step(delayMs)
  })
  return { http, statuses, waits }
}

beforeEach(async () => {
  await server.reset()
  server.control.freeze() // the watch cache misses every write from now on
})
afterAll(() => server.close())

test('without FreshRead, a cached list misses the write', async () => {
  await addSetting(plainHttp, 'theme')

  expect(await listSettings(plainHttp, { cached: true })).toEqual([])
})

test('with FreshRead, a cached list includes the write', async () => {
  const { http } = withFreshRead()
  await addSetting(http, 'theme')

  expect(await listSettings(http, { cached: true })).toEqual(['theme'])
})

test('a cached list gets 504, and is retried once after one second', async () => {
  const { http, statuses, waits } = withFreshRead()
  await addSetting(http, 'theme')

  expect(await listSettings(http, { cached: true })).toEqual(['theme'])
  expect(statuses).toEqual([201, 504, 200])
  expect(waits).toEqual([1000])
})

test('a consistent list gets 429, and is retried once after one second', async () => {
  const { http, statuses, waits } = withFreshRead()
  await addSetting(plainHttp, 'theme') // another client's write

  expect(await listSettings(http)).toEqual(['theme'])
  expect(statuses).toEqual([429, 200])
  expect(waits).toEqual([1000])
})

test("a list omits other people's ConfigMaps", async () => {
  server.control.thaw()
  await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'database' } })
  await addSetting(plainHttp, 'theme')

  expect(await listSettings(withFreshRead().http)).toEqual(['theme'])
})
