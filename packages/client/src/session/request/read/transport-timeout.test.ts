import { expect, it, vi } from 'vitest'
import { LIST, OBJECT, after, setup, write } from '../../../../test/support/stubs/scripted-session.ts'
import { NOT_YET, configMap } from '../../../../test/support/stubs/scripted.ts'

function timeOut(): never {
  throw new DOMException('The transport timed out', 'TimeoutError')
}

it("suggests pinTimeoutMs if the transport's own timeout ends a read that has waited for its pin", async () => {
  const warn = vi.fn()
  const { fetch, clock } = setup([configMap('a', '7'), NOT_YET, timeOut], { warn })
  await fetch(LIST, write)
  await expect(after(clock, 60_000, fetch(OBJECT))).rejects.toThrow('The transport timed out')
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('pinTimeoutMs'))
})
