// A priority level that queues, for the users jane and bob, and the seats that a list costs in it.
import { setTimeout as sleep } from 'node:timers/promises'
import { KubeClient } from '@freshread/client'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'
import { request } from './measure.ts'

const NAME = 'pollers'
const HAND_SIZE = 6
/** The server's estimate for a cached list of at least a megabyte. */
const LARGE_LIST_SEATS = 10
/** The server estimates a resource's size once a minute, with a jitter of up to 120%. */
const ESTIMATE_TIMEOUT_MS = 150_000

export interface Seats {
  readonly ofLevel: number
  readonly perList: number
}

export async function createPriorityLevel(server: RealServer, shares: number): Promise<void> {
  await new KubeClient({ baseURL: server.base }).apply(
    `
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: { name: ${NAME} }
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: ${shares}
    borrowingLimitPercent: 0
    limitResponse: { type: Queue, queuing: { queues: 128, handSize: ${HAND_SIZE}, queueLengthLimit: 50 } }
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: ${NAME} }
spec:
  priorityLevelConfiguration: { name: ${NAME} }
  matchingPrecedence: 500
  distinguisherMethod: { type: ByUser }
  rules:
    - subjects: [{ kind: User, user: { name: jane } }, { kind: User, user: { name: bob } }]
      resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true }]
`,
    { fieldManager: 'benchmark' },
  )
}

/** Repeats `list` until the server charges it as a large list. Nothing else may use the level meanwhile. */
export async function untilListsAreCharged(server: RealServer, list: () => Promise<unknown>): Promise<Seats> {
  const deadline = performance.now() + ESTIMATE_TIMEOUT_MS
  for (;;) {
    const before = await metricOf(server, 'work_estimated_seats_sum')
    await list()
    const perList = (await metricOf(server, 'work_estimated_seats_sum')) - before
    const ofLevel = await metricOf(server, 'nominal_limit_seats')
    if (perList >= largeListSeatsIn(ofLevel)) return { ofLevel, perList }
    if (performance.now() > deadline)
      throw new Error(`The server still charges a list ${perList} seats; expected ${largeListSeatsIn(ofLevel)}`)
    await sleep(2000)
  }
}

/** The server limits the seats of one request in a level that queues (`maxSeats` in `apf_controller.go`). */
function largeListSeatsIn(levelSeats: number): number {
  return Math.max(1, Math.min(LARGE_LIST_SEATS, Math.ceil(levelSeats * 0.15), Math.floor(levelSeats / HAND_SIZE)))
}

/** Returns 0 until the level has that metric. */
async function metricOf(server: RealServer, name: string): Promise<number> {
  const series = new RegExp(`^apiserver_flowcontrol_${name}\\{.*priority_level="${NAME}".*\\} (\\S+)$`, 'm')
  return Number(series.exec(await request(`${server.base}/metrics`))?.[1] ?? 0)
}
