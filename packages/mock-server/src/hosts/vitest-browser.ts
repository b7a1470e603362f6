import type { TestAPI } from 'vitest'
import { interceptPage, pageRouter } from './msw/page.ts'
import { guardSockets } from './msw/guard/websocket-guard.ts'
import { createTest, type KubeFixture } from './vitest/fixture.ts'

export type { KubeMatchers } from './matchers.ts'
export type { KubeFixture }

// Block unhandled Kubernetes WebSockets for the life of the page, as the fixture does for HTTP requests.
guardSockets()

/** The `test` of `@freshread/mock-server/vitest` in vitest's browser mode. */
export const test: TestAPI<KubeFixture> = createTest(pageRouter, interceptPage)
