import { defineConfig } from '@playwright/test'

// Set CHROMIUM to use an installed browser instead of Playwright's download.
const executablePath = process.env['CHROMIUM']

export default defineConfig({
  testDir: 'tests',
  expect: { timeout: 15_000 },
  use: { baseURL: 'http://localhost:5173', launchOptions: executablePath ? { executablePath } : {} },
  webServer: { command: 'npm run dev -- --strictPort', url: 'http://localhost:5173' },
})
