import { beforeEach, expect, it, vi } from 'vitest'
import { findEngine } from './engines.ts'

beforeEach(() => {
  for (const name of ['PATH', 'FRESHREAD_WEBKIT', 'FRESHREAD_XVFB', 'FRESHREAD_REQUIRE']) vi.stubEnv(name, '')
  return () => void vi.unstubAllEnvs().restoreAllMocks()
})

it('logs why the tests of a missing browser are skipped', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  expect(await findEngine('webkit')).toBeUndefined()
  expect(log).toHaveBeenCalledWith(expect.stringMatching(/WebKitWebDriver not found.*FRESHREAD_WEBKIT/))
})

it('fails without Xvfb when CI requires WebKit', async () => {
  vi.stubEnv('FRESHREAD_WEBKIT', process.execPath).stubEnv('FRESHREAD_REQUIRE', 'chromium,webkit')
  await expect(findEngine('webkit')).rejects.toThrow(/lists webkit: Xvfb not found.*FRESHREAD_XVFB/)
})
