// @vitest-environment happy-dom
import nodeConsole from 'node:console'
import { vi } from 'vitest'
import './msw.test.ts'

// happy-dom logs each failed fetch to Node's console. vitest's console shows the message only if the test fails.
vi.spyOn(nodeConsole, 'error').mockImplementation(console.info)
