import { type KubeCache, type KubeClient, isKubeError } from '@freshread/client'
import express, { type ErrorRequestHandler, type Express, type Request, type Response } from 'express'

const NAME = /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/
/** A list keeps eight seconds of this for etcd, so a shorter deadline would leave a lagging watch little time. */
const DEADLINE_MS = 20_000
/** This is below the deadline, so that an outage fails with its own error. */
const WAIT_FOR_SERVER_MS = 5000

/** The options of `connect()`, in production and in the tests. */
export const CLIENT_OPTIONS = { waitForServerMs: WAIT_FOR_SERVER_MS } as const

/** Stores settings as ConfigMaps. Reads come from the cache, and include this process's earlier writes. */
export async function createApp(kube: KubeClient, cache: KubeCache): Promise<Express> {
  const configMaps = await kube.kind('v1', 'ConfigMap')
  const settings = cache.of(configMaps, { labelSelector: 'app=settings' })
  const app = express().use(express.json())

  app.param('name', (_request, response, next, name: string) => {
    if (NAME.test(name)) next()
    else refuse(response, 400, 'Use a name of a-z, 0-9, "-" and "."')
  })

  app.post('/settings/:name', async (request, response) => {
    // Each of these requests would store an empty setting or value.
    if (!request.is('application/json')) return refuse(response, 415, 'Send the content type application/json')
    if (request.get('content-length') === '0' || Object.values(request.body).includes(null)) {
      return refuse(response, 400, 'Send an object whose values are strings')
    }
    const metadata = { name: request.params.name, labels: { app: 'settings' } }
    await configMaps.create({ metadata, data: request.body }, { signal: signalFor(request) })
    response.sendStatus(201)
  })

  app.get('/settings/:name', async (request, response) => {
    const configMap = await settings.get(request.params.name, { signal: signalFor(request) })
    if (configMap) response.json(configMap.data ?? {})
    else response.sendStatus(404)
  })

  app.get('/settings', async (request, response) => {
    // With `timeoutMs`, the list stops waiting for a lagging watch in time to ask the server.
    const items = await settings.list({ signal: signalFor(request), timeoutMs: DEADLINE_MS })
    response.json(items.map(({ metadata }) => metadata?.name))
  })

  return app.use(reportError)
}

function refuse(response: Response, status: number, message: string): void {
  response.status(status).json({ reason: 'BadRequest', message })
}

/** Aborts at the deadline, or when the connection closes because the caller has left or the service is stopping. */
function signalFor(request: Request): AbortSignal {
  return AbortSignal.any([request.signal, AbortSignal.timeout(DEADLINE_MS)])
}

// Express's default handler would send a stack trace, and a KubeError's own message can name the API server. Callers
// therefore get details only about their own mistakes.
const reportError: ErrorRequestHandler = (error, _request, response, _next) => {
  if (response.destroyed) return
  if (isKubeError(error) && error.status && [400, 409, 422].includes(error.code)) {
    response.status(error.code).json({ reason: error.reason, message: error.status.message })
  } else if (error.status >= 400 && error.status < 500) {
    // Express could not parse the URL or the body.
    refuse(response, error.status, error.message)
  } else {
    console.error(error)
    response.status(500).json({ reason: 'InternalError', message: 'The settings are unavailable' })
  }
}
