import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { describe, expect, it, onTestFinished } from 'vitest'
import { externalTool } from '../../../../../../test/support/external-tool.ts'
import { startPod } from '../../../../test/pod-streams.ts'

const KUBECTL = externalTool('kubectl') ?? ''
const version = KUBECTL && spawnSync(KUBECTL, ['version', '--client'], { encoding: 'utf8' }).stdout
const usesWebSockets = Number(/v1\.(\d+)/.exec(version)?.[1]) >= 31
const DATA = Buffer.from(Uint8Array.from({ length: 200_000 }, (_, index) => index % 251))

async function start() {
  const { served, kube } = await startPod(({ listen }) =>
    listen(7, (socket) => socket.readable.pipeTo(socket.writable)),
  )
  const cwd = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'config'), served.kubeconfig)
  const flags = ['--kubeconfig=config', '--cache-dir=cache']
  const kubectl = (line: string) => promisify(execFile)(KUBECTL, [...flags, ...line.split(' ')], { cwd })
  return { kube, cwd, flags, kubectl }
}

describe.skipIf(!usesWebSockets)('kubectl 1.31 or later', () => {
  it('copies a directory to a pod and back', async () => {
    const { cwd, kubectl } = await start()
    mkdirSync(join(cwd, 'in'))
    writeFileSync(join(cwd, 'in', 'é b.bin'), DATA)
    await kubectl('cp in a:/tmp/copy')
    await kubectl('cp a:/tmp/copy out')
    expect(readFileSync(join(cwd, 'out', 'é b.bin')).equals(DATA)).toBe(true)
  })

  it('forwards concurrent connections through the SPDY tunnel', async () => {
    const { cwd, flags } = await start()
    const child = spawn(KUBECTL, [...flags, 'port-forward', '--address=127.0.0.1', 'a', ':7'], { cwd })
    onTestFinished(() => void child.kill())
    const port = Number(/:(\d+) ->/.exec(String(await once(child.stdout, 'data')))![1])
    const echo = async (data: Buffer) => (await buffer(connect(port, '127.0.0.1').end(data))).equals(data)
    expect(await Promise.all([0, 1, 2].map((skip) => echo(DATA.subarray(skip))))).toEqual([true, true, true])
  })

  it("shows a pod's CPU and memory usage in kubectl top", async () => {
    const { kube, kubectl } = await start()
    await kube.cluster.setPodUsage('a', { cpu: '250m', memory: '64Mi' })
    expect((await kubectl('top pod')).stdout).toMatch(/\na +250m +64Mi/)
  })
})
