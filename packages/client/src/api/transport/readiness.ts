import { discard } from '../../protocol/json-lines.ts'
import { mayBeStartUpDenial } from '../../retry/refusals.ts'
import { KubeError } from '../kube-error.ts'
import type { KubeSender } from './kube-request.ts'
import { PROBE } from './optional-read.ts'

const TIMEOUT_MS = 5000

/**
 * Asks `/readyz` whether the server is still starting. Every user may normally read that path, so a 403 can mean that
 * the server has not loaded its RBAC rules yet.
 */
export async function isStarting(
  client: Pick<KubeSender, 'stream'>,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  try {
    discard(await client.stream({ method: 'GET', path: '/readyz', query: PROBE }, { signal, timeoutMs: TIMEOUT_MS }))
    return false
  } catch (error) {
    return (
      error instanceof KubeError &&
      (error.code === 500 || mayBeStartUpDenial({ status: error.code, body: error.status }))
    )
  }
}
