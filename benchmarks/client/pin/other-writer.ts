// Changes a Secret at a fixed rate. It runs in a worker, so that parsing a large list does not pause it.
import { setInterval } from 'node:timers/promises'
import { workerData } from 'node:worker_threads'
import { connect } from '@freshread/client/node'

const { config, writesPerSecond } = workerData as { config: string; writesPerSecond: number }
const secrets = connect({ config }).resource('v1', 'secrets', { namespace: 'default' })
await secrets.create({ metadata: { name: 'other' } })
for await (const _ of setInterval(1000 / writesPerSecond)) {
  await secrets.patch('other', { stringData: { value: crypto.randomUUID() } })
}
