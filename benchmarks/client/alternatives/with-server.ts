import { KubeClient } from '@freshread/client'
import { RealServer } from '../../../test/support/real-server/real-server.ts'
import { type Target, targetOf } from '../target.ts'
import { namespace, nextConfigMap } from './client.ts'

/** Runs `measure` on a new server that holds the ConfigMap. */
export async function withServer(
  gates: Readonly<Record<string, boolean>>,
  measure: (server: RealServer, target: Target) => Promise<void>,
): Promise<void> {
  const server = new RealServer({ gates })
  try {
    await server.start()
    await new KubeClient({ baseURL: server.base }).resource('v1', 'configmaps', { namespace }).create(nextConfigMap())
    await measure(server, targetOf(server))
  } finally {
    await server.stop()
  }
}
