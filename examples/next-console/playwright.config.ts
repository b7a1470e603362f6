import { defineConfig } from '@playwright/test'

// Set CHROMIUM to use an installed browser instead of Playwright's download.
const executablePath = process.env['CHROMIUM']

export default defineConfig({
  testDir: 'tests',
  timeout: 90_000,
  expect: { timeout: 15_000 },
  use: { launchOptions: executablePath ? { executablePath } : {} },
})
