// Creates a Linux network namespace, so that the tests' packet filters never affect the machine's own network.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { networkInterfaces } from 'node:os'
import { SKIP_MESSAGE } from '../../support/external-tool.ts'

/** A non-root user also needs a user namespace to get the privileges, which the system may not allow. */
const UNSHARE_FLAGS = process.getuid?.() === 0 ? ['--net'] : ['--map-root-user', '--net']
/** Debian installs nft outside an ordinary user's PATH. */
const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin` }

/** Whether this process can create a network namespace and use nftables in it. If not, logs the reason. */
export function canCreateNamespace(): boolean {
  const trial = 'ip link set lo up && nft add table ip trial'
  const { status, error, stderr } = spawnSync('unshare', [...UNSHARE_FLAGS, 'sh', '-c', trial], {
    env,
    encoding: 'utf8',
  })
  if (status === 0) return true
  const remedy = 'run as root on Linux, with nftables and iproute2'
  console.log(`${SKIP_MESSAGE} a network namespace: ${error?.message ?? stderr.trim()} (${remedy})`)
  return false
}

/** Runs a script in a new namespace, and resolves to the message that it sends. */
export async function runInNamespace(script: string): Promise<unknown> {
  const command = [...UNSHARE_FLAGS, process.execPath, ...process.execArgv, script]
  const child = spawn('unshare', command, { env, stdio: ['ignore', 'inherit', 'inherit', 'ipc'] })
  let result: unknown
  child.on('message', (message) => (result = message))
  const [code, signal] = await once(child, 'close')
  if (code !== 0) throw new Error(`${script} ended with ${code ?? signal}`)
  return result
}

/** Starts loopback in the script's namespace. Returns a function that runs nft commands there, as one transaction. */
export function setUpNamespace(): (commands: string) => void {
  // Refuse to run outside a new namespace. A new namespace has no active interface, not even loopback.
  if (!process.send || Object.keys(networkInterfaces()).length > 0)
    throw new Error('Packet filters need a new network namespace; run pnpm suite restarts --real --only partition')
  execFileSync('ip', ['link', 'set', 'lo', 'up'])
  return (commands) => void execFileSync('nft', [commands])
}
