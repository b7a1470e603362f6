import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, it, vi } from 'vitest'
import { findBrowser } from './index.ts'

let directory: string

function createProgram(name: string): string {
  const path = join(directory, name)
  writeFileSync(path, '', { mode: 0o755 })
  return path
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'freshread browser '))
  vi.stubEnv('PATH', directory).stubEnv('FRESHREAD_CHROMIUM', '').stubEnv('FRESHREAD_REQUIRE', '')
  vi.spyOn(process, 'platform', 'get').mockReturnValue('freebsd')
  return () => {
    vi.unstubAllEnvs().restoreAllMocks()
    rmSync(directory, { recursive: true })
  }
})

it('prefers the setting to PATH', async () => {
  createProgram('chromium')
  const executablePath = createProgram('custom')
  vi.stubEnv('FRESHREAD_CHROMIUM', executablePath)
  expect(await findBrowser()).toMatchObject({ executablePath })
})

it('warns about a setting that is not a program, and searches PATH', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue()
  const executablePath = createProgram('google-chrome')
  vi.stubEnv('FRESHREAD_CHROMIUM', directory)
  expect(await findBrowser()).toMatchObject({ executablePath })
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('Ignoring FRESHREAD_CHROMIUM'))
})

it('logs why tests are skipped without a browser', async () => {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  expect(await findBrowser()).toBeUndefined()
  expect(log).toHaveBeenCalledWith(expect.stringMatching(/not found.*set FRESHREAD_CHROMIUM/))
})

it('fails without a browser when CI requires one', async () => {
  vi.stubEnv('FRESHREAD_REQUIRE', 'etcd,chromium')
  await expect(findBrowser()).rejects.toThrow('FRESHREAD_REQUIRE lists chromium')
})
