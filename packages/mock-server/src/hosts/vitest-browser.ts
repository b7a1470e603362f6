import type { TestAPI } from 'vitest'
import { interceptPage, pageRouter } from './msw/page.ts'
import { guardSockets } from './msw/socket-guard.ts'
import { createTest, type KubeFixture } from './vitest/fixture.ts'

export type { KubeMatchers } from './matchers.ts'
export type { KubeFixture }

// Like the fixture's guard of HTTP requests, this lasts as long as the page.
guardSockets()

/** The `test` of `@freshread/mock-server/vitest` in vitest's browser mode. */
export const test: TestAPI<KubeFixture> = createTest(pageRouter, interceptPage)
