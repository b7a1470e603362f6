import { expect, it, vi } from 'vitest'
import { LIST, after, setup, write } from '../../../../test/support/stubs/scripted-session.ts'
import { NOT_YET, type Scripted, configMap, configMapList } from '../../../../test/support/stubs/scripted.ts'
import type { SessionOptions } from '../../options.ts'

const stalled = (url: URL) =>
  url.searchParams.has('resourceVersion') ? NOT_YET : { ...configMapList('7'), after: 3000 }

/** Returns the warnings of two cached lists whose pin comes from `first`, and is never reached. */
async function warningsOf(first: Scripted, init: RequestInit, options?: SessionOptions) {
  const warn = vi.fn()
  const { clock, fetch } = setup([first, stalled], { share: false, warn, ...options })
  await fetch(LIST, init)
  await after(clock, 120_000, Promise.all([1, 2].map(() => fetch(`${LIST}?resourceVersion=0`))))
  return warn.mock.calls.flat()
}

it('warns once of a lasting stall', async () => {
  const warnings = await warningsOf(configMap('a', '7'), write)
  expect(warnings).toEqual([expect.stringMatching(/configmaps did not reach the version 7 .*"freshread doctor"/)])
  expect(warnings[0]).not.toContain('maxWaitMs')
})

it('does not warn if a short limit drops the pin', async () => {
  expect(await warningsOf(configMap('a', '7'), write, { maxWaitMs: 10_000 })).toEqual([])
})

it("names the remedy for a cache that never reaches a list's version, as before Kubernetes 1.31", async () => {
  expect(await warningsOf(configMapList('7'), {})).toEqual([expect.stringContaining('"fallback": "unpin"')])
})

it.each(['unpin', 'error'] as const)('does not warn with fallback: %s', async (fallback) => {
  expect(await warningsOf(configMap('a', '7'), write, { fallback })).toEqual([])
})
