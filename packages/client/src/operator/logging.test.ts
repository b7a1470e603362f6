import { pino } from 'pino'
import { describe, expect, it, vi } from 'vitest'
import { breakConnection } from '../../test/support/clusters/cluster.ts'
import { forbid, mapsOf, operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { type Options, controllerOf, startReplica, withOptions } from '../../test/support/operator-replica.ts'
import type { Logger } from '../index.ts'

function setUp() {
  const cluster = operatorCluster()
  const entries: Record<string, unknown>[] = []
  const logger = pino({ base: null, timestamp: false }, { write: (line) => void entries.push(JSON.parse(line)) })
  return { ...cluster, cluster, entries, logger }
}

function buggyCode(): never {
  throw new TypeError('a bug')
}

describe('a pino logger', () => {
  it('receives the lifecycle', async () => {
    const { cluster, clock, entries, logger } = setUp()
    const leader = startReplica(cluster, withOptions())
    await clock.step(1000)
    const replica = startReplica(cluster, { logger, ...withOptions() })
    await clock.step(1000)
    leader.stop()
    await clock.step(5000)
    replica.stop()
    await clock.step(1000)
    expect(entries.map(({ msg }) => msg)).toEqual([
      'Starting the operator',
      'The sources have synced',
      'Joining the leader election',
      'Another replica holds the Lease',
      'Acquired the Lease',
      'Shutting down',
      'Releasing the Lease',
      'The operator has stopped',
    ])
  })

  it('receives a failed reconcile with its error, controller and key, even if there is a listener', async () => {
    const { cluster, clock, create, entries, logger } = setUp()
    await create('a')
    const reconcile = vi.fn(async () => {}).mockImplementationOnce(buggyCode)
    startReplica(cluster, {
      logger,
      controllers: (context) => [controllerOf(context, { name: 'maps', reconcile }).on('error', () => {})],
    })
    await clock.step(1000)
    const err = { type: 'TypeError', stack: expect.stringContaining('buggyCode') }
    expect(entries.filter(({ level }) => level === 50)).toMatchObject([{ err, controller: 'maps', key: 'default/a' }])
  })

  it('receives the failure of a source, and of the operator', async () => {
    const { cluster, clock, server, entries, logger } = setUp()
    const replica = startReplica(cluster, { logger, ...withOptions() })
    await clock.step(1000)
    replica.process.intercept = forbid('watch', 'configmaps')
    server.control.dropWatches()
    await clock.step(2000)
    expect(entries.find(({ level }) => level === 50)).toMatchObject({ err: { code: 403 }, controller: 'configmaps' })
    replica.process.intercept = breakConnection
    await clock.step(15_000)
    expect(entries.at(-1)).toMatchObject({ level: 50, err: { code: 'ERR_LEADERSHIP_LOST' } })
    expect(replica.process.warnings).toEqual([])
  })

  it('is the parent of the logger of a reconcile', async () => {
    const { cluster, clock, create, entries, logger } = setUp()
    await create('a')
    const reconcile: Options['reconcile'] = async (_, context) => {
      context.logger?.child({ step: 1 }).info({ count: 2 }, 'working')
      ;(context.logger as typeof logger).fatal('a level of pino')
    }
    startReplica(cluster, { logger, ...withOptions({ reconcile }) })
    await clock.step(1000)
    expect(entries.filter(({ key }) => key)).toEqual([
      { level: 30, controller: 'configmaps', key: 'default/a', step: 1, count: 2, msg: 'working' },
      { level: 60, controller: 'configmaps', key: 'default/a', msg: 'a level of pino' },
    ])
  })

  it("receives the client's warnings until the operator has stopped", async () => {
    const { cluster, clock, run, entries, logger } = setUp()
    const replica = startReplica(cluster, { logger, ...withOptions() })
    const { process } = replica
    process.intercept = ({ url }) =>
      url.endsWith('/old') ? Response.json({}, { headers: { warning: '299 - "deprecated"' } }) : undefined
    await run(mapsOf(process.kube).get('old'))
    process.kube.session.options.warn('while running')
    replica.stop()
    await clock.step(1000)
    process.kube.session.options.warn('afterwards')
    expect(entries.filter(({ level }) => level === 40).map(({ msg }) => msg)).toEqual([
      'Kubernetes warning: deprecated',
      'while running',
    ])
    expect(process.warnings).toEqual(['afterwards'])
  })
})

it.each([
  ['throws', buggyCode],
  ['rejects', async () => buggyCode()],
])('a logger that %s causes one warning and no harm', async (_, log) => {
  const { cluster, clock, create } = setUp()
  const logger: Logger = Object.freeze({ debug: log, info: log, warn: log, error: log, child: buggyCode })
  const reconciled: string[] = []
  const reconcile: Options['reconcile'] = async (_object, context) => {
    context.logger?.info('working')
    if (context.failures === 0) buggyCode()
  }
  await create('a')
  const replica = startReplica(cluster, {
    logger,
    controllers: (context) => [controllerOf(context, { reconcile }).on('reconciled', (key) => reconciled.push(key))],
  })
  await clock.step(1000)
  replica.stop()
  await clock.step(1000)
  expect(reconciled).toEqual(['default/a'])
  expect(replica.outcome).toBe('resolved')
  expect(replica.process.warnings).toEqual([expect.stringContaining('the logger failed')])
})

it.each(['reconcile', 'predicate'])(
  'without a logger, the warning about a %s names the controller and has the stack',
  async (option) => {
    const { cluster, clock, create } = setUp()
    await create('a')
    const replica = startReplica(cluster, withOptions({ name: 'maps', [option]: buggyCode }))
    await clock.step(1)
    expect(replica.process.warnings[0]).toMatch(/default\/a.*a bug \(controller maps\)\n +at .*buggyCode/)
  },
)
