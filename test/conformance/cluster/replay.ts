// Replays the recorded scenarios against the simulated cluster: pnpm suite cluster
import { deepStrictEqual } from 'node:assert'
import { after, afterEach, test } from 'node:test'
import { createKubeServer, FakeClock } from '@freshread/mock-server'
import { FreshReadSession, KubeClient } from '../../../packages/client/src/index.ts'
import { allowWarning, checkWarnings, recordWarnings } from '../../setup/warnings.ts'
import { readRecording } from './recordings.ts'
import { NODES, runScenario } from './scenario.ts'
import { scenarios } from './scenarios/index.ts'
import { oracleVersion } from '../../support/real-server/files.ts'

recordWarnings()
const clock = new FakeClock()
const kube = createKubeServer({ clock, emulatedVersion: oracleVersion, cluster: { nodes: NODES } })
afterEach(() => kube.reset().then(checkWarnings))
after(() => kube.close().then(checkWarnings))

async function settle(_namespace: string, seconds: number): Promise<void> {
  await kube.cluster.settled()
  // Advance by at least one second, so that objects of successive steps differ in age as they did in the recording.
  for (let elapsed = 0; elapsed <= seconds; elapsed++) {
    await clock.step(1000)
    await kube.cluster.settled()
  }
}

for (const [name, scenario] of Object.entries(scenarios)) {
  test(name, async () => {
    // Some scenarios leave pods unschedulable or unready on purpose.
    allowWarning(/is stuck after .*(Unschedulable|ReadinessGatesNotReady)/)
    const session = new FreshReadSession({ clock, plainReads: 'keep', warn: () => {} })
    const client = new KubeClient({ baseURL: 'https://cluster.test', fetch: kube.fetch, session })
    deepStrictEqual(await runScenario({ client, settle }, name, scenario), readRecording(name))
  })
}
