import { systemClock } from '@freshread/core'
import { type Cluster, sleep } from '../../../test/consistency/crowds/cluster.ts'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { etcdLists } from '../stall/measure.ts'

/** The server reports only a total of lists, so each list gets the time of the next sample. */
const SAMPLE_MS = 250

/** Runs each scene on a new kube-apiserver, on the ports from `ORACLE_PORT`. */
export function realCluster(): Cluster {
  const server = new RealServer()
  let listTimes: number[] = []

  async function sampleLists(signal: AbortSignal): Promise<void> {
    for (let sample = 1, startedAt = performance.now(); !signal.aborted; sample++) {
      const total = await etcdLists(server)
      while (listTimes.length < total) listTimes.push(sample * SAMPLE_MS)
      await sleep(systemClock, Math.max(0, startedAt + sample * SAMPLE_MS - performance.now()))
    }
  }

  return {
    clock: systemClock,
    connection: { baseURL: server.base },
    freeze: () => server.control('freeze', {}),
    lag: (ms) => server.control('lag', { ms: String(ms) }),
    etcdLists: () => sleep(systemClock, 2 * SAMPLE_MS).then(() => [...listTimes]),
    async run(work) {
      await server.start()
      listTimes = []
      const ended = new AbortController()
      const [result] = await Promise.all([work().finally(() => ended.abort()), sampleLists(ended.signal)])
      await server.control('thaw', {})
      return result
    },
    close: () => server.stop(),
  }
}
