import { describe, expect, it, onTestFinished } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { consume, startLogNode } from '../../../test/support/clusters/log-node.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { delay } from '../../lib/clock.ts'
import { followLogs } from './follow-logs.ts'
import type { FollowLogsOptions } from './types.ts'

async function startContainer(texts: string[], settings = {}) {
  const node = await startLogNode(settings)
  onTestFinished(() => node.server.close())
  node.start()
  node.write(texts)
  await node.report()
  const follow = async (options?: FollowLogsOptions) => {
    const { values, done } = consume(followLogs(node.pods, 'p', options))
    await node.clock.step(0)
    const lines = () => values.map(({ line }) => line)
    return { lines, all: () => settle(node.clock, done).then(lines) }
  }
  return { node, clock: node.clock, follow }
}

it('reads a finished pod without a timer', async () => {
  const { node, clock } = await startContainer(['a\n'])
  await node.finish()
  const timestamp = new Date(clock.now()).toISOString().replace('Z', '000001Z')
  expect(await consume(followLogs(node.pods, 'p')).done).toEqual([{ pod: 'p', container: 'c', timestamp, line: 'a' }])
})

it.each([0, 2])('resumes after a tail of %i among identical lines', async (tailLines) => {
  const { node, follow } = await startContainer(Array(5).fill('same\n'), { isCoarse: true })
  const { all } = await follow({ tailLines })
  node.cutStreams('end')
  node.write(['same\n'])
  await node.finish()
  expect(await all()).toHaveLength(tailLines + 1)
})

it('resumes after more lines than the cursor remembers', async () => {
  const { node, follow } = await startContainer([])
  const { all } = await follow()
  for (let count = 0; count < 2500; count++) node.write([`${count}\n`])
  await node.finish()
  expect(await all()).toEqual(Array.from({ length: 2500 }, (_, count) => String(count)))
  expect(node.warnings).toEqual([])
})

it('applies sinceTime within a second', async () => {
  const { node, clock, follow } = await startContainer(['early\n'])
  await clock.step(10)
  node.write(['late\n'])
  await node.finish()
  expect(await (await follow({ sinceTime: new Date(clock.now()) })).all()).toEqual(['late'])
})

it('tells two runs apart that have the same lines and timestamps', async () => {
  const { node, follow } = await startContainer(['same\n'], { isCoarse: true })
  node.exit()
  node.start()
  node.write(['same\n'])
  await node.finish()
  expect(await (await follow()).all()).toEqual(['same', 'same'])
})

it('keeps a quiet stream through a rotation', async () => {
  const { node, clock, follow } = await startContainer(['a\n'])
  const { all } = await follow()
  node.rotate()
  await clock.step(3_600_000)
  node.write(['b\n'])
  await node.finish()
  expect(await all()).toEqual(['a', 'b'])
  expect(node.warnings).toEqual([])
})

it('replaces a stream that stalls after a large backlog within seconds', async () => {
  const { node, clock, follow } = await startContainer([`${'x'.repeat(2 ** 20)}\n`])
  const { lines } = await follow()
  node.cutStreams('hang')
  await clock.step(3500)
  node.write(['b\n'])
  await clock.step(3000)
  expect(lines()[1]).toBe('b')
})

it.each(['end', 'reset'] as const)(
  'does not trust a response that is shorter than an earlier one (%s)',
  async (how) => {
    const { node, follow } = await startContainer(['same\n', 'same\n'])
    await node.finish()
    node.cuts.push({ bytes: 37, how }, { bytes: 36, how: 'end' })
    expect(await (await follow()).all()).toEqual(['same', 'same'])
  },
)

it('polls a node that cannot follow logs', async () => {
  const { node, clock, follow } = await startContainer(['a\n'])
  node.lacksWatchers = true
  const { lines } = await follow()
  node.write(['b\n'])
  await clock.step(1000)
  expect(lines()).toEqual(['a', 'b'])
})

it('holds back the stream for a slow reader, and closes it when the reader leaves', async () => {
  const { node, clock } = await startContainer(Array(10_000).fill('a line\n'))
  const lines = followLogs(node.pods, 'p')
  await lines.next()
  await clock.step(3_600_000)
  expect(node.sentBytes).toBeLessThan(1000)
  expect(node.streams.size).toBe(1)
  await lines.return()
  expect(node.streams.size).toBe(0)
})

it.each([
  [5000, ['a']],
  [60_000, 403],
])('after a restart whose denials last %i ms, the result is %j', async (deniedMs, expected) => {
  const { node, clock, follow } = await startContainer(['a\n'])
  const { all } = await follow()
  node.refuse = () => statusResponse(403, { message: 'User "u" cannot get resource "pods/log"' })
  node.cutStreams('reset')
  await clock.step(deniedMs)
  node.refuse = undefined
  await node.finish()
  expect(await all().catch(({ code }) => code)).toEqual(expected)
})

it.each([[[]], [['a\n', 'b\n']]])(
  "passes on a last line that looks like the kubelet's error, after %j",
  async (texts) => {
    const own = 'Error: failed to open log file "/var/log/app.log": denied'
    const { node, follow } = await startContainer(texts)
    const { all } = await follow()
    node.write([own])
    await node.finish()
    expect((await all()).slice(texts.length)).toEqual([own])
    expect(node.warnings).toEqual([])
  },
)

it.each([
  ['failed to read log file "/var/log/pods/0.log": input/output error', 1],
  ['failed to get parse function: unsupported log format', 1],
  ['failed to open log file "/var/log/pods/0.log": permission denied', 1],
  ['unable to retrieve container logs for test://c', 0],
])('reaches the running container if the previous log is only: %s', async (message, warnings) => {
  const { node, clock, follow } = await startContainer(['old\n'])
  node.exit()
  node.start()
  node.write(['new\n'])
  await node.report()
  node.refuse = (query) => (query.has('previous') ? new Response(message) : undefined)
  const { lines } = await follow()
  await clock.step(5000)
  expect(lines()).toEqual(['new'])
  expect(node.warnings).toEqual(Array(warnings).fill(expect.stringContaining(message)))
})

it.each([
  [['a\n', 'b\n'], [], 0],
  [['a\n'], [], 0],
  [['same\n'], ['same\n'], 1],
])('a slow reader of %j, whose pod is removed with %j unread, gets %i warnings', async (texts, unread, warnings) => {
  const { node, clock } = await startContainer(texts, { isCoarse: true })
  const lines = followLogs(node.pods, 'p')
  await lines.next()
  if (unread.length > 0) node.cutStreams('end')
  node.write(unread)
  await node.finish()
  await clock.step(5000)
  await node.admin.delete('p')
  await clock.step(0)
  expect(await settle(clock, consume(lines).done)).toHaveLength(texts.length - 1)
  expect(node.warnings).toHaveLength(warnings)
})

it('a slow reader does not trust last records that were cut', async () => {
  const { node, clock } = await startContainer(['a\n', 'b\n'])
  const lines = followLogs(node.pods, 'p')
  await lines.next()
  await lines.next()
  node.cutStreams('end')
  node.write(['c\n'])
  node.cuts.push({ bytes: 33, how: 'end' })
  await node.finish()
  await clock.step(5000)
  await node.admin.delete('p')
  await clock.step(0)
  await settle(clock, lines.next())
  expect(node.warnings).toEqual([expect.stringContaining('the pod was deleted')])
})

describe('onLinesLost', () => {
  async function loseLines(onLinesLost: FollowLogsOptions['onLinesLost']) {
    const { node, follow } = await startContainer(['a\n'])
    const { all } = await follow({ onLinesLost })
    node.cutStreams('reset')
    node.rotate()
    node.write(['b\n'])
    await node.finish()
    return { node, all }
  }

  it('is called instead of the warning', async () => {
    const lost: unknown[] = []
    const { node, all } = await loseLines((log) => lost.push(log))
    expect(await all()).toEqual(['a', 'b'])
    expect(lost).toEqual([{ pod: 'p', container: 'c' }])
    expect(node.warnings).toEqual([])
  })

  it('ends the loop with its error, even with one that a request would be retried for', async () => {
    const error = Object.assign(new Error('lost'), { code: 'ECONNRESET' })
    const { all } = await loseLines(() => {
      throw error
    })
    await expect(all()).rejects.toBe(error)
  })

  it('ends the loop with a rejection that comes after the last line', async () => {
    const { node, all } = await loseLines(() => delay(node.clock, 60_000).then(() => Promise.reject(new Error('late'))))
    await expect(all()).rejects.toThrow('late')
  })
})

it('with endWithContainer, follows the restarts of a failing container', async () => {
  const { node, clock, follow } = await startContainer(['a\n'])
  const { lines } = await follow({ container: 'c', endWithContainer: true })
  node.exit()
  await node.report()
  await clock.step(1000)
  node.start()
  node.write(['b\n'])
  await node.report()
  await clock.step(1000)
  expect(lines()).toEqual(['a', 'b'])
})

describe('warns', () => {
  type Node = Awaited<ReturnType<typeof startLogNode>>
  it.each<[string, (node: Node) => Promise<unknown>]>([
    ['the pod was deleted', (node) => node.admin.delete('p')],
    ['its log was rotated', (node) => (node.rotate(), node.write(['c\n']), node.finish())],
    [': its log was rotated', (node) => (node.rotate(), node.finish())],
    [
      'unable to retrieve',
      (node) => ((node.refuse = () => new Response('unable to retrieve container logs for test://c')), node.finish()),
    ],
  ])('of lost lines: %s', async (reason, lose) => {
    const { node, clock, follow } = await startContainer(['a\n'], { restartPolicy: 'Never' })
    const { all } = await follow()
    node.cutStreams('reset')
    node.write(['b\n'])
    await clock.step(0)
    await lose(node)
    expect(await all()).not.toContain('b')
    expect(node.warnings).toEqual([expect.stringContaining(reason)])
  })

  it('if a slow reader reaches the end of a stream after the deletion of its pod', async () => {
    const { node, clock } = await startContainer(['a\n'])
    const lines = followLogs(node.pods, 'p')
    await lines.next()
    node.cutStreams('end')
    node.write(['b\n'])
    await clock.step(5000)
    await node.finish()
    await node.admin.delete('p')
    await clock.step(0)
    await settle(clock, lines.next())
    expect(node.warnings).toEqual([expect.stringContaining('the pod was deleted')])
  })

  it('of a node that stays down, and names it in the timeout', async () => {
    const { node, clock, follow } = await startContainer([])
    node.refuse = () => statusResponse(500, { message: 'no route to host' })
    const { all } = await follow({ timeoutMs: 130_000 })
    await clock.step(130_000)
    await expect(all()).rejects.toThrow('the logs of Pod default/p to end (last error: no route to host')
    expect(node.warnings).toEqual([expect.stringContaining('keeps retrying: no route to host')])
  })
})

it.each<[string, object, string]>([
  ['missing', {}, 'pods "missing" not found'],
  ['p', { container: 'typo' }, 'Pod default/p has no container "typo"; choose one of c'],
  ['p', { sinceTime: '5m' }, 'option "sinceTime" must be a Date or an RFC 3339 timestamp'],
  ['p', { endWithContainer: true }, 'option "endWithContainer" needs a client for pods and the option "container"'],
  ['p', { tailLines: -1 }, 'option "tailLines" must be'],
  ['p', { signal: AbortSignal.abort(new Error('Cancelled')) }, 'Cancelled'],
])('rejects pod %s with %j', async (name, options, message) => {
  const { node } = await startContainer([])
  await expect(followLogs(node.pods, name, options).next()).rejects.toThrow(message)
})
