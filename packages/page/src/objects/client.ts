import { FreshReadSession, isKubeError, isNotFound, KubeClient } from '@freshread/client'
import type { KubeObject, ResourceClient } from '@freshread/client'
import type { Cluster } from '../cluster.ts'
import { explainBadValue } from './bad-value.ts'
import type { ListedResource, Named } from './resources.ts'

export const STATUS_IGNORED =
  'The server ignored the status, which only controllers write, through the status subresource.'

/** The server's copy of a whole rejected structure, such as a pod template, in JSON or Go syntax. */
const DUMPED_VALUE = /Invalid value: &?[\w.]*\{.*?\}: /g

const NOT_BASE64 = /illegal base64 data|cannot unmarshal (number|bool) .* type \[]uint8/
/** The client appends its remedy after the request's method and URL. */
const REMEDY = /\([A-Z]+ http\S+\)(\. .+)$/s

/**
 * Creates a client for one action. Its writes are journaled and subject to faults, and its reads are neither.
 *
 * A session that outlived the action would pin later reads, and so hide the stale caches that the dashboard is meant to show.
 *
 * @param warn receives the warnings of the server and the client
 */
export function clientOf(cluster: Cluster, warn: (message: string) => void = () => {}): KubeClient {
  return new KubeClient({
    baseURL: location.origin,
    // Retries would use up the faults that the user has set for another client.
    session: new FreshReadSession({
      plainReads: 'keep',
      maxWaitMs: 0,
      waitForServerMs: 0,
      // The client's advice is for a programmer.
      warn: (message) => warn(message.includes('the server ignored the status') ? STATUS_IGNORED : message),
    }),
    fetch(url, init) {
      const path = url.slice(location.origin.length)
      const isRead = init.method === 'GET'
      return cluster.fetch(isRead ? `/_freshread/unseen${path}` : path, init).catch((cause: unknown) => {
        throw new Error(`The server did not respond${isRead ? '' : ', but it may have applied the write'}.`, { cause })
      })
    },
  })
}

/** The client of a resource in one namespace or, by default, in all. */
export function resourceIn(kube: KubeClient, { apiVersion, plural }: ListedResource, namespace = ''): ResourceClient {
  return kube.resource<KubeObject>(apiVersion, plural, { namespace })
}

/** Reads an object from storage. Returns `null` if it does not exist. */
export async function findStored(
  cluster: Cluster,
  resource: ListedResource,
  object: Named,
): Promise<KubeObject | null> {
  try {
    return await resourceIn(clientOf(cluster), resource, object.namespace).get(object.name)
  } catch (error) {
    if (isNotFound(error)) return null
    throw error
  }
}

/**
 * An error's message with a full stop, and without the URL, function name or dump that only a programmer needs.
 *
 * @param sent returns the manifest, in case the server could not decode one of its values
 */
export function reasonOf(error: unknown, sent: () => KubeObject | undefined): string {
  const message = (isKubeError(error) && error.status?.message) || (error as Error).message
  const badValue = isKubeError(error) && !NOT_BASE64.test(message) && explainBadValue(message, sent)
  if (badValue) return badValue
  // The message of throttling or a server's failure rarely says what kind of failure it is.
  const status = isKubeError(error) && (error.code === 429 || error.code >= 500) ? ` (status ${error.code})` : ''
  // The client's other remedies name its own options and methods.
  const [, remedy = ''] = (NOT_BASE64.test(message) && REMEDY.exec((error as Error).message)) || []
  return (message + remedy)
    .replace(/^(parseManifests|mergeEdit): /, '')
    .replace(DUMPED_VALUE, '')
    .replace(/\.?\s*$/, `${status}.`)
}
