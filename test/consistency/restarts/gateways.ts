// Runs nginx or haproxy on loopback, with its files in a temporary folder.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findTool } from '../../support/external-tool.ts'
import { isRunning, lastOutput, start, stop } from '../../support/real-server/processes.ts'
import { startBalancer } from './balancer.ts'
import { axiosFor } from './clients.ts'
import { type Certificate, PORTS, USER } from './cluster.ts'
import { until } from './until.ts'

export const GATEWAY_URL = `https://127.0.0.1:${PORTS.gateway}`

export interface Gateway {
  /** `balancer` is the TCP balancer in balancer.ts, which does not support `standby: 'backup'`. */
  readonly kind: 'nginx' | 'haproxy-tcp' | 'haproxy-http' | 'balancer'
  /**
   * Whether the standby server shares the load, or is used only after the primary fails. By default, it is not used.
   */
  readonly standby?: 'round-robin' | 'backup'
}

type Program = 'nginx' | 'haproxy'

export function programOf({ kind }: Gateway): Program | undefined {
  if (kind === 'balancer') return undefined
  return kind === 'nginx' ? 'nginx' : 'haproxy'
}

/** Also searches /usr/sbin, because Debian installs nginx and haproxy outside an ordinary user's PATH. */
export function findProgram(name: Program): string | undefined {
  return findTool(name, [name, `/usr/sbin/${name}`])
}

/** Starts a gateway, and returns a function that stops it. */
export async function startGateway(
  gateway: Gateway,
  [primary, ...standbys]: readonly [string, ...string[]],
  { cert, key }: Certificate,
): Promise<() => Promise<void>> {
  const urls = gateway.standby ? [primary, ...standbys] : [primary]
  const name = programOf(gateway)
  if (!name) return (await startBalancer(PORTS.gateway, urls)).stop

  const servers = urls.map(
    (url) => new URL(url).host + (url !== primary && gateway.standby === 'backup' ? ' backup' : ''),
  )
  const folder = mkdtempSync(join(tmpdir(), `freshread-${name}-`))
  const started = { folder, name }
  const stopGateway = async (): Promise<void> => {
    await stop(started)
    rmSync(folder, { recursive: true, force: true })
  }
  try {
    const config = join(folder, 'gateway.conf')
    writeFileSync(join(folder, 'tls.pem'), cert + key)
    writeFileSync(config, name === 'nginx' ? nginxConfig(servers) : haproxyConfig(gateway, servers))
    start(
      started,
      findProgram(name)!,
      name === 'nginx' ? ['-p', folder, '-e', 'stderr', '-c', config] : ['-db', '-f', config],
    )
    const http = axiosFor({ url: GATEWAY_URL, token: USER })
    await until(name, () => {
      if (!isRunning(started)) throw new Error(`${name} ended:\n${lastOutput(started)}`)
      return http.get('/readyz', { timeout: 5000 }).then(Boolean, () => false)
    })
    return stopGateway
  } catch (error) {
    await stopGateway()
    throw error
  }
}

/** By default, nginx repeats a failed GET, PUT or DELETE on the next server. It has no active health checks. */
function nginxConfig(servers: readonly string[]): string {
  return `daemon off;
master_process off;
pid master.pid;
events { worker_connections 4096; }
http {
  access_log off;
  ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`).join(' ')}
  upstream replicas {
    ${servers.map((server) => `server ${server};`).join(' ')}
    keepalive 32;
  }
  server {
    listen 127.0.0.1:${PORTS.gateway} ssl http2;
    ssl_certificate tls.pem;
    ssl_certificate_key tls.pem;
    location / {
      proxy_pass https://replicas;
      proxy_http_version 1.1;
      proxy_set_header Connection "";
      proxy_buffering off;
    }
  }
}
`
}

/** The health check needs about eight seconds to notice a hung replica, and leaves its connections open. */
function haproxyConfig({ kind }: Gateway, servers: readonly string[]): string {
  const isHttp = kind === 'haproxy-http'
  const check = `${isHttp ? 'ssl' : 'check-ssl'} verify none check inter 2s fall 2 rise 1`
  return `global
  maxconn 2000
defaults
  mode ${isHttp ? 'http' : 'tcp'}
  timeout connect 5s
  timeout client 50s
  timeout server 50s
listen replicas
  bind 127.0.0.1:${PORTS.gateway}${isHttp ? ' ssl crt tls.pem alpn h2,http/1.1' : ''}
  balance roundrobin
  option httpchk GET /readyz
${servers.map((server, index) => `  server replica${index} ${server} ${check}`).join('\n')}
`
}
