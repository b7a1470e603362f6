import { runInNewContext } from 'node:vm'
import { expect, it, onTestFinished, vi } from 'vitest'
import { instantSession } from '../../../test/support/stubs/recording-server.ts'
import { retryOnConflict } from './retry-on-conflict.ts'

const { clock } = instantSession().options

it.each([
  [{ kind: 'Status', code: 409, reason: 'Conflict' }, 3],
  [{ response: { status: 409 } }, 3],
  [runInNewContext('Object.assign(new Error(), { code: 409 })'), 3],
  [{ code: 409, reason: 'AlreadyExists' }, 1],
  ['text', 1],
  [undefined, 1],
])('rethrows %j unchanged after %i attempts', async (thrown, attempts) => {
  const update = vi.fn().mockRejectedValue(thrown)
  await expect(retryOnConflict(update, { clock, tries: 3 })).rejects.toBe(thrown)
  expect(update).toHaveBeenCalledTimes(attempts)
})

it('warns of an unknown option', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())
  await retryOnConflict(async () => {}, { retries: 3 } as object)
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('did you mean "tries"?'))
})

it('returns a success that races with an abort', async () => {
  const stop = new AbortController()
  const update = async () => (stop.abort(), 'applied')
  expect(await retryOnConflict(update, { signal: stop.signal })).toBe('applied')
})

it('starts no attempt after an abort', async () => {
  const update = vi.fn()
  await expect(retryOnConflict(update, { signal: AbortSignal.abort('stop') })).rejects.toBe('stop')
  expect(update).not.toHaveBeenCalled()
})
