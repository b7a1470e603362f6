import { readFileSync, writeFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import {
  nodeScript,
  printToken,
  read,
  temporaryFile,
  temporaryServer,
  tokensOf,
} from '../../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { type RecordingServer, reply } from '../../../test/support/stubs/recording-server.ts'
import { WAIT_TIMEOUT_MS } from '../../../../../test/support/time-limits.ts'
import type { KubeClient } from '../../api/kube-client.ts'
import { Informer } from '../../cache/informer.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { execInPod } from '../../workloads/exec/pod-exec.ts'
import { connect } from '../connect.ts'

const pause = promisify(setTimeout)

let server: RecordingServer
let warnings: string[]
beforeEach(async () => {
  server = await temporaryServer()
  warnings = []
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
})
afterEach(() => void vi.useRealTimers())

/** Unlike `expect.poll`, this does not advance the fake timers. */
async function until(condition: () => boolean): Promise<void> {
  const endsAt = Date.now() + WAIT_TIMEOUT_MS
  while (!condition()) {
    if (Date.now() > endsAt) throw new Error(`Timed out waiting for ${String(condition)}`)
    await pause(5)
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

type UserOf = (script: string) => object
const direct = (script: string) => ({ command: process.execPath, args: ['-e', script] })
const execUser: UserOf = (script) => ({ exec: direct(script) })
const cloudUser: UserOf = (script) => ({ 'auth-provider': { name: 'gcp', config: { 'cmd-path': nodeScript(script) } } })

/** A plugin that waits for `finish()`, or for the end of the test. Its token is the number of its run. */
function waitingPlugin(userOf: UserOf = execUser) {
  const [runs, done] = [temporaryFile('runs', ''), temporaryFile('done', '')]
  const script = `process.on('uncaughtException', () => process.exit()) // The test has removed its files.
    fs.appendFileSync(${JSON.stringify(runs)}, process.pid + ' ')
    const run = fs.readFileSync(${JSON.stringify(runs)}, 'utf8').split(' ').length - 1
    const timer = setInterval(() => {
      if (!fs.statSync(${JSON.stringify(done)}).size) return
      clearInterval(timer)
      ${printToken('run')}
    }, 10)`
  const ownKubeconfig = kubeconfigFile({ server: server.url }, userOf(script))
  const pids = (): number[] => readFileSync(runs, 'utf8').split(' ').slice(0, -1).map(Number)
  const open = (kubeconfig = ownKubeconfig): KubeClient => {
    const kube = connect({ kubeconfig, session: new FreshReadSession({ warn: (text) => warnings.push(text) }) })
    onTestFinished(() => kube.close())
    return kube
  }
  return {
    script,
    pids,
    open,
    finish: (text = 'done') => writeFileSync(done, text),
    /** Opens a client, and resolves once its read awaits the plugin's run with this number. */
    async join(run: number, kubeconfig?: string) {
      const kube = open(kubeconfig)
      const result = read(kube).catch((error: unknown) => error)
      await vi.advanceTimersByTimeAsync(0)
      await until(() => pids().length >= run)
      return { kube, result }
    },
  }
}

describe('a plugin whose clients have closed', () => {
  it.each<[string, UserOf]>([
    ['alone', execUser],
    ['as a "cmd-path"', cloudUser],
    ['beside a password', (script) => ({ ...execUser(script), username: 'me' })],
    ['behind an empty token file', (script) => ({ ...execUser(script), tokenFile: temporaryFile('token', '') })],
  ])('is ended after ten seconds, without a warning (%s)', async (_, userOf) => {
    const plugin = waitingPlugin(userOf)
    const { kube, result } = await plugin.join(1)
    await kube.close()
    expect(await result).toMatchObject({ code: 'ERR_CLIENT_CLOSED' })
    await vi.advanceTimersByTimeAsync(10_000)
    await until(() => !isRunning(plugin.pids()[0]!))
    expect(warnings).toEqual([])
  })

  it('serves the next client if it finishes within ten seconds', async () => {
    const plugin = waitingPlugin()
    await (await plugin.join(1)).kube.close()
    const { result } = await plugin.join(1)
    await vi.advanceTimersByTimeAsync(9999)
    plugin.finish()
    await result
    expect(tokensOf(server)).toEqual(['1'])
  })

  it('is replaced for a client that has joined it since', async () => {
    const plugin = waitingPlugin()
    await (await plugin.join(1)).kube.close()
    const { result } = await plugin.join(1)
    await vi.advanceTimersByTimeAsync(10_000)
    plugin.finish()
    await result
    expect(tokensOf(server)).toEqual(['2'])
  })

  it.each<[string, UserOf]>([
    ['a plugin', execUser],
    ['a "cmd-path"', cloudUser],
    [
      'a wrapper whose child keeps its output open',
      (script) =>
        execUser(`child_process.spawn(process.execPath, ['-e', ${JSON.stringify(script)}], { stdio: 'inherit' })`),
    ],
  ])('is replaced at once if it has run for longer: %s', async (_, userOf) => {
    const plugin = waitingPlugin(userOf)
    const first = await plugin.join(1)
    await vi.advanceTimersByTimeAsync(60_000)
    void first.kube.close()
    const { result } = await plugin.join(2)
    plugin.finish()
    await result
    expect(tokensOf(server)).toEqual(['2'])
  })

  it('gets twice the time of the last ended one', async () => {
    const plugin = waitingPlugin()
    for (const [index, ms] of [10_000, 20_000, 39_999].entries()) {
      await (await plugin.join(index + 1)).kube.close()
      await vi.advanceTimersByTimeAsync(ms)
    }
    plugin.finish()
    await read(plugin.open())
    expect(tokensOf(server)).toEqual(['3'])
  })

  it('gets ten seconds again after a success', async () => {
    const plugin = waitingPlugin()
    await (await plugin.join(1)).kube.close()
    await vi.advanceTimersByTimeAsync(10_000)
    const { kube, result } = await plugin.join(2)
    plugin.finish()
    await result
    plugin.finish('')
    server.replies.push(reply(401))
    read(kube).catch(() => {})
    await until(() => plugin.pids().length === 3)
    await kube.close()
    await vi.advanceTimersByTimeAsync(10_000)
    plugin.finish()
    await read(plugin.open())
    expect(tokensOf(server).at(-1)).toBe('4')
  })
})

describe('a plugin keeps running', () => {
  it('while another client that awaited it is open', async () => {
    const plugin = waitingPlugin()
    const [first, second] = [await plugin.join(1), await plugin.join(1)]
    await first.kube.close()
    await vi.advanceTimersByTimeAsync(60_000)
    plugin.finish()
    await second.result
    expect(tokensOf(server)).toEqual(['1'])
  })

  it.each([
    ['a timeout', () => vi.advanceTimersByTimeAsync(5000)],
    ['a derived client has closed', (derived: KubeClient) => derived.close()],
  ])('after %s', async (_, endCall) => {
    const plugin = waitingPlugin()
    const kube = plugin.open()
    const derived = kube.with({ namespace: 'other' })
    const failure = derived.resource('v1', 'nodes').get('a', { timeoutMs: 5000 }).catch(String)
    await until(() => plugin.pids().length === 1)
    await endCall(derived)
    await failure
    await vi.advanceTimersByTimeAsync(60_000)
    plugin.finish()
    await read(kube)
    expect(tokensOf(server)).toEqual(['1'])
  })
})

describe('a pending login is named', () => {
  const PLUGIN = `The credential plugin "${process.execPath}" of user "u" has not finished`
  const limit = { timeoutMs: 5000 }

  async function messagesAfterTimeout(calls: Promise<unknown>[]): Promise<string[]> {
    const messages = Promise.all(calls.map((call) => call.then(String, String)))
    await vi.advanceTimersByTimeAsync(5000)
    return messages
  }

  it.each(['get', 'delete'] as const)('once by the timeout of a %s', async (verb) => {
    const nodes = waitingPlugin().open().resource('v1', 'nodes')
    const [message] = await messagesAfterTimeout([nodes[verb]('a', limit)])
    expect(message).toMatch(/^TimeoutError: /)
    expect(message!.split(PLUGIN)).toHaveLength(2)
  })

  it('by the timeouts of reads that share a request', async () => {
    const nodes = waitingPlugin().open().resource('v1', 'nodes')
    const messages = await messagesAfterTimeout([nodes.get('a', limit), nodes.get('a', limit)])
    expect(messages).toEqual([expect.stringContaining(PLUGIN), expect.stringContaining(PLUGIN)])
  })

  it("by the timeout of a WebSocket's handshake", async () => {
    const kube = waitingPlugin().open()
    const [message] = await messagesAfterTimeout([
      execInPod(kube.resource('v1', 'pods', { namespace: 'default' }), 'a', ['ls'], { ...limit, container: 'a' }),
    ])
    expect(message).toContain(PLUGIN)
  })

  it("by a timeout, which keeps an earlier attempt's error as its cause", async () => {
    const tokens = ['t']
    const kube = connect({ server: server.url, token: () => tokens.shift() ?? new Promise(() => {}) })
    const retried = new Promise((resolve) => kube.session.once('wait', resolve))
    server.replies.push(reply(503))
    const failure = kube
      .resource('v1', 'nodes')
      .get('a', limit)
      .catch((error: unknown) => error)
    await retried
    await vi.advanceTimersByTimeAsync(5000)
    expect(await failure).toMatchObject({
      message: expect.stringContaining('The "token" function has not finished'),
      cause: { code: 503 },
    })
  })

  it('by no timeout of a request that was sent', async () => {
    const tokens = ['t']
    const kube = connect({ server: server.url, token: () => tokens.shift() ?? new Promise(() => {}) })
    onTestFinished(() => kube.close())
    server.replies.push(() => {})
    const sent = kube.resource('v1', 'nodes').get('a', limit)
    read(kube).catch(() => {})
    await until(() => server.requests.length === 1)
    expect((await messagesAfterTimeout([sent]))[0]).not.toContain('has not finished')
  })

  it("by no timeout of a queued write, if another request's login has only just begun", async () => {
    const tokens = ['t']
    const token = () => tokens.shift() ?? new Promise<string>(() => {})
    const kube = connect({ server: server.url, token, session: new FreshReadSession({ maxConcurrentWrites: 1 }) })
    onTestFinished(() => kube.close())
    server.replies.push(() => {})
    const nodes = kube.resource('v1', 'nodes')
    nodes.delete('slow').catch(() => {})
    await until(() => server.requests.length === 1)
    const queued = nodes.delete('queued', limit).catch((error: unknown) => String(error))
    await vi.advanceTimersByTimeAsync(limit.timeoutMs - 100)
    read(kube).catch(() => {})
    await vi.advanceTimersByTimeAsync(100)
    expect(await queued).not.toContain('has not finished')
  })

  it('by the timeout of whenSynced', async () => {
    const informer = new Informer(waitingPlugin().open().resource('v1', 'nodes')).start()
    const [message] = await messagesAfterTimeout([informer.whenSynced(limit)])
    informer.stop()
    expect(message).toContain(PLUGIN)
  })

  it("by an informer's warning, instead of a proxy", async () => {
    const informer = new Informer(waitingPlugin().open().resource('v1', 'nodes')).start()
    await vi.advanceTimersByTimeAsync(60_000)
    informer.stop()
    expect(warnings).toEqual([expect.stringContaining(`and lists instead. ${PLUGIN}; complete the login`)])
  })
})

describe("an ended wrapper's child that makes the next run fail", () => {
  /** Like a browser login with its callback port, only the first run can start. */
  const exclusiveWrapper = (script: string, exitCode: number) => {
    const child = JSON.stringify(`${script}; if (run > 1) process.exit(${exitCode})`)
    const wrapper = `child_process.spawn(process.execPath, ['-e', ${child}], { stdio: 'inherit' }).on('exit', process.exit)`
    return { exec: direct(wrapper) }
  }

  async function failSecondRun(exitCode = 1) {
    const plugin = waitingPlugin((script) => exclusiveWrapper(script, exitCode))
    await (await plugin.join(1)).kube.close()
    await vi.advanceTimersByTimeAsync(10_000)
    const timers = vi.spyOn(globalThis, 'setTimeout')
    const second = await plugin.join(2)
    await until(() => timers.mock.calls.some(([, ms]) => ms === 30_000))
    timers.mockRestore()
    return { plugin, ...second }
  }

  it.each([1, 0])('supplies the credential, after the exit code %d', async (exitCode) => {
    const { plugin, result } = await failSecondRun(exitCode)
    await vi.advanceTimersByTimeAsync(29_000)
    plugin.finish()
    await result
    expect(tokensOf(server)).toEqual(['1'])
  })

  it.each([
    ['arguments', (exec: ReturnType<typeof direct>, profile: string) => ({ ...exec, args: [...exec.args, profile] })],
    ['variables', (exec: object, profile: string) => ({ ...exec, env: [{ name: 'PROFILE', value: profile }] })],
  ])('supplies no credential to a profile with other %s', async (_, withProfile) => {
    const plugin = waitingPlugin((script) => ({ exec: withProfile(exclusiveWrapper(script, 1).exec, 'admin') }))
    const other = kubeconfigFile(
      { server: server.url },
      { exec: withProfile(exclusiveWrapper(plugin.script, 1).exec, 'guest') },
    )
    await (await plugin.join(1)).kube.close()
    await vi.advanceTimersByTimeAsync(10_000)
    const timers = vi.spyOn(globalThis, 'setTimeout')
    let hasSettled = false
    const result = (await plugin.join(2, other)).result.finally(() => (hasSettled = true))
    // If the run waits for the other profile's child, let that child print its credential.
    await until(() => hasSettled || timers.mock.calls.some(([, ms]) => ms === 30_000))
    timers.mockRestore()
    plugin.finish()
    expect(await result).toMatchObject({ code: 'ERR_CREDENTIAL_PLUGIN' })
    expect(tokensOf(server)).toEqual([])
  })

  it('is awaited only once, for 30 seconds', async () => {
    const { plugin, kube, result } = await failSecondRun()
    await vi.advanceTimersByTimeAsync(30_000)
    expect(await result).toMatchObject({ code: 'ERR_CREDENTIAL_PLUGIN' })
    await expect(read(kube)).rejects.toThrow('exit code 1')
    expect(isRunning(plugin.pids()[0]!)).toBe(true)
  })
})
