// The prices of a session with no options on a real kube-apiserver, in the scenes of `alternatives` and `stall`.
//   pnpm bench original-defaults
import { readOptions } from '../../scripts/options.ts'
import { createClient } from './alternatives/clients/freshread.ts'
import { countMissedWrites } from './alternatives/stale-reads.ts'
import { measureUndoneWrites } from './alternatives/undone-writes.ts'
import { withServer } from './alternatives/with-server.ts'
import { axiosClient } from './stall/clients.ts'
import { measure } from './stall/measure.ts'

const LAG_MS = 20

readOptions({})
await withServer({}, async (server, target) => {
  for (const verb of ['get', 'list'] as const) {
    const measurement = await measure(server, axiosClient(server.base, { session: {} }), verb, Infinity)
    console.log(`A plain ${verb} during an endless stall:`, measurement)
  }
  await server.control('lag', { ms: String(LAG_MS) })
  console.log("GETs that miss another client's write:", await countMissedWrites(target, createClient(target, {})))
})
await withServer({}, async (server) => {
  const figures = await measureUndoneWrites(server, async (target) => createClient(target, {}))
  console.log('Overlapping patches under throttling:', figures)
})
