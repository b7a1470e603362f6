import { once } from 'node:events'
import { type IncomingMessage, createServer } from 'node:http'
import type { Probe, Problem } from '../controller/supervision.ts'
import type { Logger } from '../lib/logger.ts'
import { messageOf } from '../lib/platform.ts'
import { listen } from './listen.ts'
import type { OperatorMetrics } from './metrics.ts'
import type { ProbeCallbacks } from './probe-callbacks.ts'

interface ProbeServerOptions {
  readonly port: number
  readonly host: string | undefined
  readonly logger: Logger | undefined
  readonly metrics: OperatorMetrics
  readonly callbacks: ProbeCallbacks
  problems(): readonly Problem[]
}

interface ProbeResponse {
  readonly status: number
  readonly body: string
  readonly contentType?: string
}

/** Serves `/livez`, `/healthz`, `/readyz` and `/metrics`. Returns a function that closes the server. */
export async function serveProbes(options: ProbeServerOptions): Promise<() => Promise<void>> {
  const { port, host, logger, metrics, callbacks, problems } = options
  const respond = async ({ url = '' }: IncomingMessage): Promise<ProbeResponse> => {
    switch (url.replace(/\?.*/, '')) {
      case '/livez':
        return probe('livez', problems())
      case '/healthz':
        return probe('healthz', problems())
      case '/readyz':
        return probe('readyz', [...(await callbacks.failedChecks()), ...problems()])
      case '/metrics':
        return {
          status: 200,
          body: await metrics.text(await callbacks.metricsText()),
          contentType: metrics.contentType,
        }
      default:
        return { status: 404, body: 'The paths are /livez, /healthz, /readyz and /metrics\n' }
    }
  }
  const server = createServer((request, response) => {
    void respond(request)
      .catch((error: unknown): ProbeResponse => ({ status: 500, body: `${messageOf(error)}\n` }))
      .then(({ status, body, contentType = 'text/plain; charset=utf-8' }) =>
        response.writeHead(status, { 'content-type': contentType, 'x-content-type-options': 'nosniff' }).end(body),
      )
  })
  const openPort = await listen(server, port, host)
  logger?.info({ host, port: openPort }, 'Serving probes and metrics')
  return async () => {
    const closed = once(server.close(), 'close')
    server.closeAllConnections()
    await closed
  }
}

/** Lists every problem, including those that do not fail this probe. */
function probe(name: Probe, problems: readonly Problem[]): ProbeResponse {
  const isOk = !problems.some(({ fails }) => fails.includes(name))
  const lines = [isOk ? 'ok' : 'failed', ...problems.map(({ message }) => message.replace(/\p{Cc}+/gu, ' '))]
  return { status: isOk ? 200 : 503, body: `${lines.join('\n')}\n` }
}
