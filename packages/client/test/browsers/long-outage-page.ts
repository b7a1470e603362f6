// Runs in a page, against the closed port of long-outage.test.ts.
import { runChecks } from '../../../../test/support/browser/run-checks.ts'
import { FreshReadSession, KubeClient, systemClock } from '../../src/index.ts'

const SPEED = 20
const clock = {
  ...systemClock,
  monotonic: () => performance.now() * SPEED,
  setTimeout: (callback: () => void, ms: number) => setTimeout(callback, ms / SPEED),
}
const session = new FreshReadSession({ clock, warn() {} })
const kube = new KubeClient({ baseURL: new URLSearchParams(location.search).get('server')!, session })
const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })

async function outcomeOf(call: () => Promise<unknown>): Promise<unknown> {
  const { sent } = session.stats()
  let reason: string | undefined
  session.once('give-up', (event) => (reason = event.reason))
  const error = await call().then(
    () => undefined,
    ({ name }: Error) => name,
  )
  return { error, reason, sent: session.stats().sent - sent }
}

void runChecks({
  async first() {
    const outcome = await outcomeOf(() => maps.get('a'))
    // At this speed, a busy machine's late timers can look like pauses, which do not count towards the minute.
    while (((await outcomeOf(() => maps.get('a'))) as { reason: string }).reason !== 'outage');
    return outcome
  },
  read: () => outcomeOf(() => maps.get('a')),
  write: () => outcomeOf(() => maps.create({ metadata: { name: 'a' } })),
  async recovered() {
    await fetch('/recover')
    return outcomeOf(() => maps.create({ metadata: { name: 'a' } }))
  },
})
