import { expect, onTestFinished, test } from 'vitest'
import { createKubeServer } from '../../server/kube-server.ts'
import type { ActiveFault } from './faults.ts'
import type { FaultMatch } from './request-fault.ts'

const always = (): boolean => true

test.each<[FaultMatch | undefined, FaultMatch | undefined, number[]]>([
  [{ verb: 'list', resource: 'pods' }, { resource: 'pods', verb: 'list' }, [2]],
  [undefined, {}, [2]],
  [always, always, [2]],
  [{ resource: 'pods' }, undefined, [2]],
  [{ resource: 'pods' }, {}, [1, 2]],
  [{ resource: 'pods' }, { resource: 'secrets' }, [1, 2]],
  [always, () => true, [1, 2]],
])('latency(1, %j) and then latency(2, %j) leave the delays %j', async (first, second, delays) => {
  const server = createKubeServer()
  onTestFinished(() => server.close())
  server.control.latency(1, first)
  server.control.latency(2, second)
  const active = (await (await server.fetch('/_freshread/dashboard/faults')).json()) as ActiveFault[]
  expect(active.map(({ effect }) => effect)).toEqual(delays.map((latencyMs) => ({ latencyMs })))
})
