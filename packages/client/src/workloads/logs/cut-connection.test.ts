import isNetworkError from 'is-network-error'
import { describe, expect, it } from 'vitest'
import { startTransport } from '../../../test/support/start-transport.ts'
import { type TransportCase, transports } from '../../../test/support/stubs/transports.ts'
import { outcomeOf } from '../../../test/support/stubs/switchable-server.ts'
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { type LogOptions, followPodLogs } from './pod-logs.ts'

const ADVICE = 'Use followLogs(), which resumes'

/** Returns the error of a log whose connection is cut after its first line. */
async function cutLog(transport: TransportCase, options?: LogOptions): Promise<Error> {
  const { pods, replies } = await startTransport(transport)
  let cut!: () => void
  replies.push((response) => {
    response.writeHead(200).write('first\n')
    cut = () => response.destroy(new Error('idle'))
  })
  const lines = followPodLogs(pods, 'a', { container: 'c', ...options })
  expect((await lines.next()).value).toBe('first')
  cut()
  return outcomeOf(lines.next())
}

const named = (name: string) => transports.find((transport) => transport.name === name)!

it.each(transports)('a log that is cut in $name recommends followLogs', async (transport) => {
  const error = await cutLog(transport)
  expect(error.stack).toContain(ADVICE)
  expect(error.stack).not.toContain('VPN')
  expect(isNetworkFailure(error)).toBe(true)
})

it("a cut keeps fetch's own message, which retry libraries recognize", async () => {
  expect(isNetworkError(await cutLog(named('the global fetch')))).toBe(true)
})

describe('with connect()', () => {
  const transport = named('connect() over HTTP/1.1')

  it('a cut keeps its class, code and cause', async () => {
    const error = await cutLog(transport)
    expect(error).toBeInstanceOf(TypeError)
    expect(error).toMatchObject({ code: 'ECONNRESET', cause: { code: 'ECONNRESET' } })
    expect(error.message).toMatch(/^The connection to http:\S+ failed: [^;]+ Use followLogs\(\), which resumes$/)
  })

  it('a previous log does not recommend followLogs, which cannot read it', async () => {
    expect((await cutLog(transport, { previous: true })).stack).not.toContain(ADVICE)
  })

  it('a log that never opens keeps the advice about the network', async () => {
    const { pods, replies } = await startTransport(transport)
    replies.push(...Array.from({ length: 20 }, (): (typeof replies)[0] => (response) => response.destroy()))
    const { message } = await outcomeOf(followPodLogs(pods, 'a', { container: 'c' }).next())
    expect(message).toContain('any VPN or firewall')
    expect(message).not.toContain(ADVICE)
  })
})
