// The fixture's guard keeps a late request from the network, but the next test's server would receive it.
import { afterAll, afterEach, describe } from 'vitest'
import { test as base } from '../../src/hosts/vitest.ts'
import { startStandIn } from '../stand-in.ts'
import { CLIENTS, ENDINGS, Program, SERVER_OPTIONS, expectIdle } from './unfinished-tests.ts'

const test = base.extend({ kubeOptions: SERVER_OPTIONS })
const real = await startStandIn()
afterAll(() => real.close())

describe.each(Object.entries(CLIENTS))('the fixture and %s', (_, connect) => {
  describe.each(Object.entries(ENDINGS))('with %s', (_ending, end) => {
    const program = new Program(connect, real.url)
    afterEach(() => program.session.close())

    test('a test ends too early', async ({ kube, expect }) => {
      await end(program, kube)
      expect(program.session.stats().sent).toBeGreaterThan(0)
    })

    test('the next test receives nothing from it', async ({ kube, expect }) => {
      await expectIdle(program)
      expect(kube).not.toHaveReceivedRequest({ resource: 'configmaps' })
      expect(real.received).toEqual([])
    })
  })
})
