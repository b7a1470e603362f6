import { defineConfig } from '@playwright/test'

// Set CHROMIUM to use an installed browser instead of Playwright's download.
const executablePath = process.env['CHROMIUM']

const webServer = {
  command: 'npm run dev -- --strictPort',
  url: 'http://localhost:5173',
  gracefulShutdown: { signal: 'SIGTERM', timeout: 5000 }, // lets Vite remove its lock file
} as const

export default defineConfig({
  testDir: 'tests',
  expect: { timeout: 15_000 },
  use: { baseURL: 'http://localhost:5173', launchOptions: executablePath ? { executablePath } : {} },
  webServer,
})
