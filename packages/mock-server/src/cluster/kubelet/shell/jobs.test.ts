import { describe, expect, it } from 'vitest'
import { createContainer } from '../../../../test/container.ts'
import { NGINX } from '../../kind/nginx.ts'

async function start(script: string) {
  const container = createContainer({
    ...NGINX,
    commands: { ...NGINX.commands, server: ({ serve }) => serve(80, () => new Response()) },
  })
  const session = container.exec(script)
  await container.clock.step(2000)
  return { ...container, session, isServing: () => container.instance.host.ports.get(80) !== undefined }
}

describe('a background process', () => {
  it.each([
    'nohup server &',
    'server >/dev/null 2>&1 &',
    '(sleep 1; server) &',
    '(server &) &',
    'sh -c "server &"; sleep 1',
    'timeout 1 sh -c "server &"',
    'nginx',
  ])('outlives the exec of %j, and ends with its container', async (script) => {
    const { session, instance, isServing } = await start(script)
    expect(await session.exitCode).toBe(0)
    session.disconnect()
    expect(isServing()).toBe(true)
    instance.kill()
    expect(isServing()).toBe(false)
  })

  it('leaves no timer after its container exits', async () => {
    const { clock, instance } = await start('while true; do sleep 1; done &')
    expect(clock.pendingTimers).toBe(1)
    instance.kill()
    await clock.step(0)
    expect(clock.pendingTimers).toBe(0)
  })

  it.each([
    ['server & wait', false],
    ['nohup server & wait', true],
    ['nohup sh -c "server & wait" & wait', true],
  ])('needs nohup to survive a disconnect during %j', async (script, survives) => {
    const { clock, session, isServing } = await start(script)
    session.disconnect()
    await clock.step(0)
    expect(isServing()).toBe(survives)
  })

  it('ends when a timeout around its shell expires', async () => {
    const { isServing } = await start('timeout 1 sh -c "server & wait"')
    expect(isServing()).toBe(false)
  })

  it('is not started by a shell that was killed', async () => {
    const { isServing } = await start('(sleep 9; server &) & sleep 1; kill $!')
    expect(isServing()).toBe(false)
  })

  it('does not delay the end of a killed shell that waits for it', async () => {
    const { session } = await start('(server & wait) & sleep 1; kill $!; wait $!; echo $?')
    expect(session.stdout()).toBe('143\n')
  })

  it('releases its port when a later exec kills it', async () => {
    const { clock, exec, isServing } = await start('server & echo $! > pid')
    expect(await exec('kill $(cat pid)').exitCode).toBe(0)
    await clock.step(0)
    expect(isServing()).toBe(false)
  })
})
