// Checks "Images without a function" in docs/testing/containers.md.
import { expect, onTestFinished, test } from 'vitest'
import { FakeClock, createKubeServer } from '../../packages/mock-server/src/index.ts'
import { expectWarning } from '../setup/warnings.ts'

/** Runs a Job with this container for a minute, and returns its status. */
async function runJob(container: { args?: string[] }): Promise<unknown> {
  const clock = new FakeClock()
  const server = createKubeServer({ clock, cluster: true })
  onTestFinished(() => server.close())
  const pod = { restartPolicy: 'Never', containers: [{ name: 'main', image: 'report:1', ...container }] }
  const spec = { backoffLimit: 0, template: { spec: pod } }
  await server.load({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'report' }, spec })
  await clock.step(60_000)
  const response = await server.fetch('/apis/batch/v1/namespaces/default/jobs/report')
  const { status } = (await response.json()) as { status: unknown }
  return status
}

test('a Job with neither command nor args keeps running', async () => {
  expectWarning('its Job never finishes')
  expect(await runJob({})).toMatchObject({ active: 1 })
})

test("a Job whose args are for the image's entry point succeeds, as a guess", async () => {
  expectWarning('entry point is not simulated. Assuming that it succeeds')
  expect(await runJob({ args: ['--all'] })).toMatchObject({ succeeded: 1 })
})

test('the shell runs args that start with a known command', async () => {
  expect(await runJob({ args: ['sh', '-c', 'exit 1'] })).toMatchObject({ failed: 1 })
})
