import { describe, expect, it, onTestFinished } from 'vitest'
import { createKubeServer, FakeClock } from '../index.ts'
import { serve } from '../hosts/http.ts'
import { createProgram } from './program.ts'
import { portOptions, type ServerFlags } from './server-flags.ts'

async function parse(...args: string[]) {
  const result: { flags?: ServerFlags; output?: string } = {}
  const program = createProgram({ serve: async (flags: ServerFlags) => void (result.flags = flags) } as never)
  for (const command of [program, ...program.commands]) {
    command.configureOutput({ writeOut: (text) => (result.output = text) })
  }
  await program.parseAsync(args, { from: 'user' }).catch((error) => expect(error.exitCode).toBe(0))
  return result
}

describe('deprecated flags', () => {
  it('maps --host and --no-cors to options of serve()', async () => {
    const { flags } = await parse('serve', '--host', '::1', '--no-cors')
    expect(portOptions(flags!)).toMatchObject({ host: '::1', cors: false })
  })

  it.each([
    [['--cors', '--port', '1'], { cors: true, port: 1 }],
    [['--cors'], { cors: true, control: 'loopback' }],
    [['--cors=false'], { cors: false }],
    [['--control', '--controlFrom', 'anyone'], { control: 'anyone' }],
    [['--no-control'], { control: 'off' }],
  ])('accepts %j', async (args, options) => {
    expect(portOptions((await parse('serve', ...args)).flags!)).toMatchObject(options)
  })

  it('parses camelCase flags like their replacements', async () => {
    const { flags } = await parse(
      'serve',
      '--emulatedVersion=1.35',
      '--featureGates',
      'A=true',
      '--feature-gates=B=false',
    )
    expect(flags).toMatchObject({ emulatedVersion: '1.35', featureGates: { A: true, B: false } })
  })

  it('allows no foreign origin when --no-cors is absent', async () => {
    expect(portOptions((await parse('serve')).flags!)).not.toHaveProperty('cors')
  })

  it.each([['-v'], ['serve', '-v']])('prints the version for %s', async (...args) => {
    expect(await parse(...args)).toEqual({ output: expect.stringMatching(/^\d+\.\d+\.\d+/) })
  })
})

describe('deprecated options and members', () => {
  it.each([
    { cors: true, origin: 'https://app.example', status: 200, allowed: 'https://app.example' },
    { cors: false, origin: 'https://app.example', status: 403, allowed: null },
    { cors: false, origin: 'http://localhost:3000', status: 200, allowed: null },
  ])('cors: $cors returns $status to $origin', async ({ cors, origin, status, allowed }) => {
    const { url, close } = await serve({ cors })
    onTestFinished(close)
    const response = await fetch(`${url}/version`, { headers: { origin } })
    expect([response.status, response.headers.get('access-control-allow-origin')]).toEqual([status, allowed])
  })

  it('gives fault responders RequestInfo.parts', async () => {
    const { url, server, close } = await serve()
    onTestFinished(close)
    let parts
    server.control.failNext((_, info) => void (parts = info.parts))
    await fetch(`${url}/api/v1/namespaces/default/pods/a/status`)
    expect(parts).toEqual(['pods', 'a', 'status'])
  })
})

it('keeps the number of timers constant when caches start, as the first release did', async () => {
  const clock = new FakeClock()
  const kube = createKubeServer({ clock })
  await kube.ready()
  const idle = clock.pendingTimers
  kube.control.freeze()
  kube.control.thaw()
  await clock.step(460_000)
  expect(await (await kube.fetch('/metrics')).text()).toContain('apiserver_storage_consistency_checks_total{')
  expect(clock.pendingTimers).toBe(idle)
  await kube.close()
  expect(clock.pendingTimers).toBe(0)
})
