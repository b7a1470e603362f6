import { type KubeCache, type KubeClient, isKubeError } from '@freshread/client'
import express, { type ErrorRequestHandler, type Express } from 'express'

/** Stores settings as ConfigMaps. Reads come from the cache, and include this process's earlier writes. */
export async function createApp(kube: KubeClient, cache: KubeCache): Promise<Express> {
  const configMaps = await kube.kind('v1', 'ConfigMap')
  const settings = cache.of(configMaps, { labelSelector: 'app=settings' })
  const app = express().use(express.json())

  app.post('/settings/:name', async (request, response) => {
    const metadata = { name: request.params.name, labels: { app: 'settings' } }
    await configMaps.create({ metadata, data: request.body })
    response.sendStatus(201)
  })

  app.get('/settings/:name', async (request, response) => {
    const configMap = await settings.get(request.params.name)
    if (configMap) response.json(configMap.data ?? {})
    else response.sendStatus(404)
  })

  app.get('/settings', async (_request, response) => {
    response.json((await settings.list()).map(({ metadata }) => metadata?.name))
  })

  return app.use(reportKubeError)
}

const reportKubeError: ErrorRequestHandler = (error, _request, response, next) => {
  if (isKubeError(error)) response.status(error.code).json({ reason: error.reason, message: error.message })
  else next(error)
}
