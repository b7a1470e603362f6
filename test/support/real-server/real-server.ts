import { generateKeyPairSync } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { users } from './users.ts'
import { built, etcd } from './build.ts'
import { runFolder } from './files.ts'
import { isRunning, lastOutput, runningPid, start, stop, type Started } from './processes.ts'

export interface RealServerOptions {
  /** The first of six consecutive loopback ports, which `ports()` assigns. Default: `$ORACLE_PORT` or 18080. */
  readonly port?: number
  /** A running server whose etcd this server shares, through its own lag proxy. Default: a new etcd. */
  readonly etcdOf?: Pick<RealServer, 'etcdBase'>
  readonly gates?: Readonly<Record<string, boolean>>
  /** Admission plugins to enable or disable. The defaults are kube-apiserver's, except that ServiceAccount is off. */
  readonly admissionPlugins?: Readonly<Record<string, boolean>>
  /** The authorization mode. By default, every request is allowed. */
  readonly authorization?: 'RBAC' | undefined
  /** The audit policy. By default, nothing is audited. */
  readonly auditPolicy?: object | undefined
  readonly allowPrivileged?: boolean
  /** The contents of `--client-ca-file`. */
  readonly clientCA?: string
  /** The kube-apiserver binary. Default: the one that `pnpm oracle build` builds. */
  readonly apiServer?: string
  readonly serviceClusterIPRange?: string
  /** More flags of kube-apiserver. */
  readonly flags?: readonly string[]
}

interface RestartOptions {
  readonly signal?: NodeJS.Signals
  readonly downMs?: number
  /** Called once the process has ended. The server stays down until a returned promise settles. */
  readonly onStopped?: () => unknown
}

export const defaultPort: number = Number(process.env['ORACLE_PORT'] ?? 18080)

interface Ports {
  /** The plain HTTP proxy, which authenticates requests as the cluster admin. */
  readonly http: number
  readonly tls: number
  readonly etcd: number
  readonly etcdPeers: number
  /** The proxy that delays watch events between etcd and kube-apiserver. */
  readonly lagproxy: number
  readonly lagControl: number
}

function ports(first: number): Ports {
  return {
    http: first,
    tls: first + 1,
    etcd: first + 2,
    etcdPeers: first + 3,
    lagproxy: first + 4,
    lagControl: first + 5,
  }
}

const url = (port: number): string => `http://127.0.0.1:${port}`

/**
 * An unmodified kube-apiserver and its etcd, with a proxy between them that can delay the watch caches' events. The
 * processes outlive this one, and run until `stop()` is called.
 */
export class RealServer {
  /** The URL of the plain HTTP proxy in front of kube-apiserver. */
  readonly base: string
  /** The HTTPS URL of kube-apiserver itself. Requests need a bearer token, such as `adminToken`. */
  readonly secureBase: string
  /**
   * The lag proxy's control URL. A POST to `/freeze` holds back the watch caches' events, and `/thaw` releases them.
   */
  readonly controlBase: string
  /** The URL of etcd, bypassing the lag proxy. */
  readonly etcdBase: string
  readonly #hasOwnEtcd: boolean
  readonly #ports: Ports
  readonly #folder: string
  readonly #gates: Readonly<Record<string, boolean>>
  readonly #plugins: Readonly<Record<string, boolean>>
  readonly #authorization: string
  readonly #auditPolicy: object | undefined
  readonly #clientCA: string | undefined
  readonly #apiServer: string | undefined
  readonly #flags: readonly string[]

  constructor(options: RealServerOptions = {}) {
    const { port = defaultPort, gates = {}, admissionPlugins = {}, flags = [] } = options
    this.#ports = ports(port)
    this.base = url(this.#ports.http)
    this.secureBase = `https://127.0.0.1:${this.#ports.tls}`
    this.controlBase = url(this.#ports.lagControl)
    this.etcdBase = options.etcdOf?.etcdBase ?? url(this.#ports.etcd)
    this.#hasOwnEtcd = !options.etcdOf
    this.#folder = runFolder(port)
    this.#gates = gates
    this.#plugins = { ServiceAccount: false, ...admissionPlugins }
    this.#authorization = options.authorization ?? 'AlwaysAllow'
    this.#auditPolicy = options.auditPolicy
    this.#clientCA = options.clientCA
    this.#apiServer = options.apiServer
    this.#flags = [
      `--allow-privileged=${options.allowPrivileged ?? false}`,
      `--service-cluster-ip-range=${options.serviceClusterIPRange ?? '10.0.0.0/24'}`,
      ...flags,
    ]
  }

  /**
   * Starts the server with empty storage, after stopping any earlier instance on the same ports.
   *
   * @throws when a program has not been built or ends at once
   */
  async start(): Promise<void> {
    const etcdProgram = etcd()
    const lagproxy = built('lagproxy')
    await this.stop()
    mkdirSync(this.#folder, { recursive: true })
    rmSync(join(this.#folder, 'data'), { recursive: true, force: true })
    rmSync(this.#auditLog, { force: true })
    writeFileSync(join(this.#folder, 'tokens.csv'), tokenFile())
    writeSigningKey(join(this.#folder, 'sa.key'))
    const { http, tls, etcd: etcdPort, etcdPeers, lagproxy: lagPort, lagControl } = this.#ports
    if (this.#hasOwnEtcd) {
      start(this.#process('etcd'), etcdProgram, [
        `--data-dir=${join(this.#folder, 'data')}`,
        `--listen-client-urls=${url(etcdPort)}`,
        `--advertise-client-urls=${url(etcdPort)}`,
        `--listen-peer-urls=${url(etcdPeers)}`,
        `--initial-advertise-peer-urls=${url(etcdPeers)}`,
        `--initial-cluster=default=${url(etcdPeers)}`,
        '--unsafe-no-fsync',
      ])
    }
    start(this.#process('lagproxy'), lagproxy, [
      `-listen=127.0.0.1:${lagPort}`,
      `-target=${new URL(this.etcdBase).host}`,
      `-control=127.0.0.1:${lagControl}`,
    ])
    this.#startApiServer()
    const plainHttp = fileURLToPath(new URL('plain-http.ts', import.meta.url))
    start(this.#process('plain-http'), process.execPath, [plainHttp, String(http), String(tls)])
    await this.#untilReady()
    if (this.#hasOwnEtcd) await this.#untilQuiet()
  }

  /** Restarts kube-apiserver and keeps etcd, so every watch cache reloads. By default, it stops gracefully. */
  async restart({ signal, downMs = 0, onStopped }: RestartOptions = {}): Promise<void> {
    await stop(this.#process('kube-apiserver'), signal)
    await onStopped?.()
    await sleep(downMs)
    this.#startApiServer()
    await this.#untilReady()
  }

  async stop(): Promise<void> {
    for (const name of ['plain-http', 'kube-apiserver', 'lagproxy', 'etcd'] as const) await stop(this.#process(name))
  }

  /** The started server's certificate for 127.0.0.1, followed by its CA, and its key. */
  get certificate(): { readonly cert: string; readonly key: string } {
    const read = (name: string): string => readFileSync(join(this.#folder, 'certs', name), 'utf8')
    return { cert: read('apiserver.crt'), key: read('apiserver.key') }
  }

  /** Returns the PIDs of kube-apiserver and etcd. The proxies are omitted, because a real cluster has none. */
  processIds(): number[] {
    return ['kube-apiserver', 'etcd'].flatMap((name) => runningPid(this.#process(name)) ?? [])
  }

  /**
   * Runs a scenario's control step.
   *
   * @param name `freeze`, `thaw`, `lag` (needs `args.ms`), `compact` (needs `args.revision`) or `restart`
   */
  async control(name: string, args: Readonly<Record<string, string>>): Promise<void> {
    if (name === 'restart') return this.restart()
    if (name === 'compact') {
      const body = JSON.stringify({ revision: args['revision'], physical: true })
      return post(`${this.etcdBase}/v3/kv/compaction`, body)
    }
    return post(`${this.controlBase}/${name}?${new URLSearchParams(args)}`)
  }

  /** Reads all events from the audit log. */
  async audit(): Promise<readonly unknown[]> {
    // Wait first, because the server may send a response before it logs the audit event.
    await sleep(500)
    const lines = readFileSync(this.#auditLog, 'utf8').split('\n')
    return lines.filter((line) => line !== '').map((line) => JSON.parse(line) as unknown)
  }

  get #auditLog(): string {
    return join(this.#folder, 'audit.log')
  }

  /** Writes the audit policy to a file, and returns the flags that enable auditing. */
  #auditFlags(): string[] {
    if (this.#auditPolicy === undefined) return []
    const file = join(this.#folder, 'audit-policy.json')
    writeFileSync(file, JSON.stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', ...this.#auditPolicy }))
    return [`--audit-log-path=${this.#auditLog}`, `--audit-policy-file=${file}`]
  }

  #clientCAFlags(): string[] {
    if (this.#clientCA === undefined) return []
    const file = join(this.#folder, 'client-ca.crt')
    writeFileSync(file, this.#clientCA)
    return [`--client-ca-file=${file}`]
  }

  #pluginNames(enabled: boolean): string {
    return Object.keys(this.#plugins)
      .filter((name) => this.#plugins[name] === enabled)
      .join(',')
  }

  #process(name: string): Started {
    return { folder: this.#folder, name }
  }

  #startApiServer(): void {
    const { tls, lagproxy } = this.#ports
    const key = join(this.#folder, 'sa.key')
    const gates = { APIServerIdentity: false, UnknownVersionInteroperabilityProxy: false, ...this.#gates }
    start(this.#process('kube-apiserver'), this.#apiServer ?? built('kube-apiserver'), [
      `--etcd-servers=${url(lagproxy)}`,
      `--secure-port=${tls}`,
      '--bind-address=127.0.0.1',
      '--advertise-address=127.0.0.1',
      `--cert-dir=${join(this.#folder, 'certs')}`,
      '--service-account-issuer=https://kubernetes.default.svc',
      `--service-account-key-file=${key}`,
      `--service-account-signing-key-file=${key}`,
      `--authorization-mode=${this.#authorization}`,
      `--token-auth-file=${join(this.#folder, 'tokens.csv')}`,
      `--enable-admission-plugins=${this.#pluginNames(true)}`,
      `--disable-admission-plugins=${this.#pluginNames(false)}`,
      '--endpoint-reconciler-type=none',
      // Disable automatic compaction, so that only a scenario's `compact` step compacts etcd.
      '--etcd-compaction-interval=0',
      '--profiling=false',
      `--feature-gates=${Object.entries(gates)
        .map(([gate, on]) => `${gate}=${on}`)
        .join(',')}`,
      ...this.#auditFlags(),
      ...this.#clientCAFlags(),
      ...this.#flags,
    ])
  }

  async #untilReady(): Promise<void> {
    const apiServer = this.#process('kube-apiserver')
    for (let i = 0; i < 600; i++) {
      if (!isRunning(apiServer)) throw new Error(`kube-apiserver ended:\n${lastOutput(apiServer)}`)
      if ((await isOk(`${this.base}/readyz`)) && (await isOk(`${this.base}/api/v1/namespaces/default`))) return
      await sleep(200)
    }
    throw new Error(`kube-apiserver is not ready:\n${lastOutput(apiServer)}`)
  }

  /** Waits for the writes that follow readiness, such as the status of each FlowSchema. They would shift versions. */
  async #untilQuiet(): Promise<void> {
    for (let before: string | undefined; ; await sleep(500)) {
      const response = await fetch(`${this.etcdBase}/v3/maintenance/status`, { method: 'POST', body: '{}' })
      const { header } = (await response.json()) as { header: { revision: string } }
      if (header.revision === before) return
      before = header.revision
    }
  }
}

/** Returns the test users in the CSV format of `--token-auth-file`. */
function tokenFile(): string {
  const lines = Object.entries(users).map(([token, { username, uid, groups }]) => {
    const last = groups.length === 0 ? [] : [`"${groups.join(',')}"`]
    return [token, username, uid, ...last].join(',')
  })
  return `${lines.join('\n')}\n`
}

async function post(address: string, body?: string): Promise<void> {
  const response = await fetch(address, { method: 'POST', ...(body === undefined ? {} : { body }) })
  if (!response.ok) throw new Error(`${address}: ${response.status} ${await response.text()}`)
}

async function isOk(address: string): Promise<boolean> {
  try {
    const response = await fetch(address)
    await response.arrayBuffer()
    return response.ok
  } catch {
    return false
  }
}

/** Generates the signing key for service account tokens, unless the file exists. */
export function writeSigningKey(file: string): void {
  if (existsSync(file)) return
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(file, privateKey.export({ type: 'sec1', format: 'pem' }))
}
