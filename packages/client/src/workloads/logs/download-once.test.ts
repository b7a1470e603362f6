import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { INTERRUPTED, startContainer } from '../../../test/support/clusters/followed-container.ts'
import { consume } from '../../../test/support/clusters/log-node.ts'
import { followPodLogs, podLogs } from './pod-logs.ts'

it('ends normally only if the cut has lost nothing [slow]', async () => {
  const texts = fc.array(fc.constantFrom('same\n', 'other\n', '\n', 'é part '), { minLength: 1, maxLength: 4 })
  const writes = fc.array(texts, { minLength: 1, maxLength: 3 })
  const holds = fc.property(writes, fc.nat(), fc.boolean(), async (groups, seed, isAtLineEnd) => {
    const { node } = await startContainer([])
    for (const records of groups) node.write(records)
    await node.finish()
    const log = Buffer.from(await podLogs(node.pods, 'p', { timestamps: true }))
    const offset = seed % (log.length + 1)
    const bytes = isAtLineEnd ? log.indexOf('\n', offset) + 1 || log.length : offset
    node.cuts.push({ bytes, how: 'end' })
    const { values, done } = consume(followPodLogs(node.pods, 'p'))
    const outcome = await settle(node.clock, done).then(
      () => 'ends',
      ({ code }) => code,
    )
    expect(outcome).toBe(bytes < log.length ? INTERRUPTED : 'ends')
    const read = values.join('\n').replace(/\ufffd$/, '')
    expect(groups.flat().join('').slice(0, read.length)).toBe(read)
  })
  await fc.assert(holds, { numRuns: 100 })
})

it.each([
  [{}, /^a$/],
  [{ timestamps: true }, /^\d{4}-\S+Z a$/],
  [{ limitBytes: 2 }, /^a$/],
])('with %j, a line matches %s', async (options, pattern) => {
  const { node } = await startContainer(['a\n'])
  await node.finish()
  expect(await consume(followPodLogs(node.pods, 'p', options)).done).toEqual([expect.stringMatching(pattern)])
})

it("keeps a line's own timestamp", async () => {
  const line = '2026-01-31T12:00:00.123456789Z own'
  const { node } = await startContainer([`${line}\n`])
  await node.finish()
  expect(await consume(followPodLogs(node.pods, 'p')).done).toEqual([line])
})

it.each([{}, { tailLines: 1 }])('ends after a last line that the runtime has split (%j)', async (options) => {
  const { node, follow } = await startContainer(['a\n', 'long '])
  node.write(['line\n'])
  await node.finish()
  expect(await (await follow(options))()).toBe('ends')
  expect(node.warnings).toEqual([])
})

it("ends after a last line that looks like the kubelet's error", async () => {
  const { node, follow } = await startContainer(['Error: failed to open log file "/var/log/app.log": denied'])
  await node.finish()
  expect(await (await follow())()).toBe('ends')
})

it.each([
  '2026-01-31T12:00:00.123456789Z a\nfailed to read log file "/var/log/pods/0.log": EIO',
  'unable to retrieve container logs for test://c',
])("fails if each response ends with the kubelet's error: %s", async (response) => {
  const { node, follow } = await startContainer([])
  await node.finish()
  node.refuse = () => new Response(response)
  expect(await (await follow())()).toBe(INTERRUPTED)
})
