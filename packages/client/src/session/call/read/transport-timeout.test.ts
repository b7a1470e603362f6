import { expect, it, vi } from 'vitest'
import { CACHED_OBJECT, LIST, after, setup, write } from '../../../../test/support/stubs/scripted-session.ts'
import { NOT_YET, configMap } from '../../../../test/support/stubs/scripted.ts'

function timeOut(): never {
  throw new DOMException('The transport timed out', 'TimeoutError')
}

it("warns if the transport's own timeout ends a read that has waited for its pin", async () => {
  const warn = vi.fn()
  const { fetch, clock } = setup([configMap('a', '7'), NOT_YET, timeOut], { warn })
  await fetch(LIST, write)
  await expect(after(clock, 60_000, fetch(CACHED_OBJECT))).rejects.toThrow('The transport timed out')
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('outlasts the lag'))
})
