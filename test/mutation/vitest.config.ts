import { defineConfig } from 'vitest/config'
import config from '../../vitest.config.ts'

const tests = process.env['FRESHREAD_MUTATION_TESTS'] ?? 'packages/{client,core}/**/*.test.ts'
const { projects: _projects, ...options } = config.test ?? {}

// One project with isolated files, so that the effects of one mutant do not reach the next.
export default defineConfig({ ...config, test: { ...options, include: [tests] } })
