import { describe, expect, it } from 'vitest'
import { POD, startPod } from '../../../../test/pod-streams.ts'

const V4 = 'v4.channel.k8s.io'
const V5 = 'v5.channel.k8s.io'
const SUCCESS = '{"metadata":{},"status":"Success"}'
const sh = (script: string) => `exec?command=sh&command=-c&command=${encodeURIComponent(script)}`

describe('exec', () => {
  it('frames output and the result as each protocol defines', async () => {
    const { open } = await startPod()
    const run = async (script: string, ...protocols: string[]) => {
      const session = await open(`${sh(script)}&stdout=1`, ...protocols)
      expect(await session.closed).toBe(1000)
      return session.messages
    }
    expect(await run('echo a; echo unwanted >&2', V4)).toEqual(['\x01', '\x01a\n', `\x03${SUCCESS}`])
    expect(await run('echo a', 'v4.base64.channel.k8s.io')).toEqual(['1', `1${btoa('a\n')}`, `3${btoa(SUCCESS)}`])
    expect(await run('echo a')).toEqual(['\x01', '\x01a\n'])
    expect((await run('exit 3', 'channel.k8s.io'))[1]).toMatch(/^.command terminated .* code 3$/)
    expect(JSON.parse((await run('exit 3', V5))[1]!.slice(1))).toMatchObject({
      reason: 'NonZeroExitCode',
      details: { causes: [{ reason: 'ExitCode', message: '3' }] },
    })
  })

  it('passes binary stdin, ignores resizes, and closes stdin on the v5 signal', async () => {
    const { open } = await startPod()
    const session = await open('exec?command=cat&stdin=true&stdout=true', V5, V4)
    const data = '\x00\xff\x80\n'.repeat(50_000)
    session.send(4, '{"Width":80,"Height":24}')
    session.send(0, data)
    session.send(255, '\x00')
    await session.closed
    expect([session.received(1) === data, session.received(3)]).toEqual([true, SUCCESS])
  })

  it('decodes base64 input, and drops a connection that sends anything else', async () => {
    const { open } = await startPod()
    const session = await open('exec?command=cat&stdin=1&stdout=1', 'base64.channel.k8s.io')
    session.socket.send(`0${btoa('hi')}`)
    await expect.poll(() => session.messages).toEqual(['1', `1${btoa('hi')}`])
    session.socket.send('0!')
    expect(await session.closed).toBe(1006)
  })

  it('rejects a bad request before the upgrade', async () => {
    const { open, kube, settled } = await startPod()
    await expect(open('exec?command=ls', V5)).rejects.toThrow('400 you must specify at least 1 of stdin')
    await expect(open('exec?stdout=1', V5)).rejects.toThrow('400 you must specify at least one command')
    await expect(open('exec?command=ls&stdout=1', 'chat')).rejects.toThrow('400 requested protocol(s) are not')
    await expect(open('exec?command=ls&stdout=1&container=x', V5)).rejects.toThrow('400 container x is not valid')
    const spdy = await kube.fetch(`${POD}/exec?command=ls`, { method: 'POST', headers: { upgrade: 'SPDY/3.1' } })
    expect(await spdy.text()).toContain('use WebSockets')
    await kube.cluster.crashContainer('a')
    await settled()
    await kube.cluster.crashContainer('a')
    await expect(open('exec?command=ls&stdout=1', V5)).rejects.toThrow('500 container not found ("main")')
  })

  it('requires permission for the create verb in Kubernetes 1.35, but not in 1.34', async () => {
    const authorize = ({ verb, subresource }: { verb: string; subresource: string }) =>
      subresource !== 'exec' || verb === 'get'
    const tokens = { t: { username: 'reader', groups: [] } }
    const exec = async (emulatedVersion: string) => {
      const { open } = await startPod({}, {}, { authorize, tokens, emulatedVersion })
      return (await open('exec?command=true&stdout=1', 'base64url.bearer.authorization.k8s.io.dA', V5)).socket.protocol
    }
    await expect(exec('1.35')).rejects.toThrow('403 pods "a" is forbidden')
    expect(await exec('1.34')).toBe(V5)
  })

  it('stops the command when the client disconnects', async () => {
    const stopped = Promise.withResolvers<boolean>()
    const { open } = await startPod({
      commands: {
        async hold({ stdout, untilStopped, signal }) {
          stdout.write('up')
          await untilStopped()
          stopped.resolve(signal.aborted)
        },
      },
    })
    const session = await open('exec?command=hold&stdout=1', V5)
    await expect.poll(() => session.received(1)).toBe('up')
    session.socket.terminate()
    expect(await stopped.promise).toBe(true)
  })

  it('stays connected after dropWatches(), and closes without a success Status after reset()', async () => {
    const { open, kube } = await startPod()
    const session = await open('exec?command=cat&stdin=1&stdout=1', V5)
    await kube.control.dropWatches()
    session.send(0, 'still here')
    await expect.poll(() => session.received(1)).toBe('still here')
    await kube.control.reset()
    await session.closed
    expect(session.received(3)).not.toBe(SUCCESS)
  })
})

describe('attach', () => {
  it('closes stdin on the v5 signal if stdinOnce is set, and reports success for any exit code', async () => {
    const { open } = await startPod({}, { command: ['sh', '-c', 'echo a; cat; exit 3'], stdin: true, stdinOnce: true })
    const session = await open('attach?stdin=1&stdout=1', V5)
    session.send(0, 'b')
    session.send(255, '\x00')
    await session.closed
    expect(session.messages).toEqual(['\x01', '\x01b', `\x03${SUCCESS}`])
  })

  it('connects to the main process until it exits', async () => {
    const { open } = await startPod(async ({ stdin, stderr }) => stderr.write(`got ${await stdin.readLine()}`), {
      stdin: true,
    })
    const session = await open('attach?stdin=1&stderr=1', V4)
    session.send(0, 'x\n')
    await session.closed
    expect(session.messages).toEqual(['\x02', '\x02got x', `\x03${SUCCESS}`])
  })
})

describe('logs', () => {
  it('are also served over a WebSocket', async () => {
    const { open } = await startPod({}, { command: ['sh', '-c', 'echo a; sleep 100'] })
    const session = await open('log', 'base64.binary.k8s.io')
    await session.closed
    expect(session.messages).toEqual(['', btoa('a\n')])
  })

  it('are audited as complete once a follower disconnects', async () => {
    const { served, kube } = await startPod({}, {}, { audit: 'Metadata' })
    const response = await fetch(`${served.url}${POD}/log?follow=true`)
    const lastStage = () => kube.audit.events().at(-1)?.stage
    expect(lastStage()).toBe('ResponseStarted')
    await response.body!.cancel()
    await expect.poll(lastStage).toBe('ResponseComplete')
  })
})
