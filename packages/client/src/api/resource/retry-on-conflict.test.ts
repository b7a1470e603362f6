import { runInNewContext } from 'node:vm'
import { expect, it, vi } from 'vitest'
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

it('throws for an unknown option before the first attempt', async () => {
  const update = vi.fn()
  await expect(retryOnConflict(update, { retries: 3 } as object)).rejects.toThrow('"retries"; did you mean "tries"?')
  expect(update).not.toHaveBeenCalled()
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
