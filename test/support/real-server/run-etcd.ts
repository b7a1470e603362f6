/// <reference types="node" />
import { spawn, type ChildProcess } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../net/listen.ts'

/* Runs a real etcd for tests, if one is installed. */

/** A running etcd, or one member of a cluster. */
export interface RunningEtcd {
  readonly endpoint: string
  /** The member's temporary directory. etcd stores its data in the `data` subdirectory. */
  readonly folder: string
  /**
   * Sends a signal (default SIGKILL) to etcd and waits for it to exit. Its data stays on disk until `stop` is called.
   */
  readonly kill: (signal?: 'SIGKILL' | 'SIGTERM') => Promise<void>
  /** Pauses or resumes the process. */
  readonly signal: (signal: 'SIGSTOP' | 'SIGCONT') => void
  /** Restarts etcd with the same data and port. */
  readonly start: () => void
  /** Kills etcd and removes its data. */
  readonly stop: () => Promise<void>
}

/** Starts an empty etcd on free loopback ports. */
export async function runEtcd(binary: string, options: { readonly tls?: boolean } = {}): Promise<RunningEtcd> {
  const [member] = await runEtcdCluster(binary, 1, options)
  return member!
}

/**
 * Starts an empty etcd cluster on free loopback ports.
 *
 * @param options if `tls` is true, each member serves HTTPS with a self-signed certificate, which it writes to
 * `data/fixtures/client/cert.pem` under its `folder`
 */
export async function runEtcdCluster(
  binary: string,
  size: number,
  options: { readonly tls?: boolean } = {},
): Promise<readonly RunningEtcd[]> {
  const scheme = options.tls === true ? 'https' : 'http'
  const members = await Promise.all(
    Array.from({ length: size }, async (_, i) => ({
      name: `member-${i}`,
      folder: await mkdtemp(join(tmpdir(), 'freshread-etcd-')),
      endpoint: `${scheme}://127.0.0.1:${await freePort()}`,
      peer: `http://127.0.0.1:${await freePort()}`,
    })),
  )
  const cluster = members.map(({ name, peer }) => `${name}=${peer}`).join(',')
  return members.map(({ name, folder, endpoint, peer }) => {
    const args = [
      ['--name', name],
      ['--data-dir', join(folder, 'data')],
      ['--listen-client-urls', endpoint],
      ['--advertise-client-urls', endpoint],
      ['--listen-peer-urls', peer],
      ['--initial-advertise-peer-urls', peer],
      ['--initial-cluster', cluster],
      ['--log-level', 'error'],
      ['--unsafe-no-fsync'],
      options.tls === true ? ['--auto-tls'] : [],
    ].flat()
    const run = (): ChildProcess => spawn(binary, args, { stdio: 'ignore' })
    let child = run()
    const kill: RunningEtcd['kill'] = async (signal = 'SIGKILL') => {
      if (child.exitCode !== null || child.signalCode !== null) return
      const exited = new Promise((resolve) => child.once('exit', resolve))
      child.kill(signal)
      await exited
    }
    return {
      endpoint,
      folder,
      kill,
      signal: (signal) => void child.kill(signal),
      start: () => {
        child = run()
      },
      stop: async () => {
        await kill()
        await rm(folder, { recursive: true, force: true })
      },
    }
  })
}
