// Lists the client's public names, and says which of them need no entry in `operations.ts`.
import { readFileSync } from 'node:fs'
import { FreshReadSession, KubeCache, KubeClient } from '@freshread/client'
import { BASE } from './run.ts'

const words = (list: string): string[] => list.trim().split(/\s+/)
const members = (owner: string, list: string): string[] => words(list).map((name) => `${owner}.${name}`)

export const SENDS_NO_REQUEST: readonly string[] = [
  ...words(`
    ApplyError Controller EventRecorder FreshReadSession Informer JobFailedError KubeCache KubeClient KubeError
    LeaderElector ResourceClient RetryBudget
    EditConflictError mergeEdit
    admissionWebhook annotationsChanged attachCacheMetrics attachControllerMetrics attachDebugLog attachOpenTelemetry
    builtIn checkConversions connect controllerOf controllerReference
    defineResource findCondition formatManifests formatQuantity freshReadToken generationChanged hasFinalizer
    isAlreadyExists isForbidden
    isApplyError isConditionTrue isConflict isGone isJobFailedError isKubeError isNotFound labelsChanged
    listContexts makeKubeClient makeKubeConfig matchFields matchLabels matchSelector mayHaveBeenApplied microTime nextCondition
    operatorManifests parseManifests parseQuantity parseRequest readinessOf removeCondition resourceKey runAction setCondition
    setControllerReference setOwnerReference systemClock triesOf`),
  ...members('CacheView', 'followInformers getSnapshot'),
  ...members('Controller', 'enqueue inspect isReady owns pauseUntil pendingKeys watches whenIdle'),
  ...members('FreshReadSession', 'clear close emit exportPins fromToken importPins stats toToken'),
  ...members('Informer', 'hasReached on stop'),
  ...members('KubeCache', 'close of stats'),
  ...members('KubeClient', 'close resource with'),
  ...members('ResourceClient', 'in subresource'),
  ...members('RetryBudget', 'queueFor refill trySpend'),
]

/** Exports that send requests only through the caller's callback, or through an operation that operations.ts covers. */
export const DELEGATES: readonly string[] = [
  ...words('freshMutation retryOnConflict Informer.retryNow'),
  // Optional lists through `KubeClient.request`, which are never retried.
  'explainReadiness',
  // An `Informer` whose transport cannot be replaced.
  'makeInformer',
]

function methodsOf(owner: string, object: object): string[] {
  const prototype = Object.getPrototypeOf(object) as object
  const holders =
    Object.hasOwn(object, 'constructor') || prototype === Object.prototype ? [object] : [object, prototype]
  return holders
    .flatMap((holder) => Object.entries(Object.getOwnPropertyDescriptors(holder)))
    .filter(([name, { value }]) => name !== 'constructor' && typeof value === 'function')
    .map(([name]) => `${owner}.${name}`)
}

/** The runtime exports of every entry point, and the methods of their classes, subresources and views. */
export async function publicNames(): Promise<Set<string>> {
  const manifest = readFileSync(new URL('../../../packages/client/package.json', import.meta.url), 'utf8')
  const entries = Object.keys((JSON.parse(manifest) as { exports: object }).exports)
  // This function comes from a getter.
  const names = ['KubeClient.fetch']
  for (const entry of entries.filter((name) => !name.endsWith('.json'))) {
    for (const [name, value] of Object.entries((await import(`@freshread/client${entry.slice(1)}`)) as object)) {
      const { prototype } = Object(value) as { prototype?: object }
      names.push(name, ...(prototype ? methodsOf(name, prototype) : []))
    }
  }
  const resource = new KubeClient({ baseURL: BASE }).resource('apps/v1', 'deployments')
  const cache = new KubeCache()
  const { status, scale } = resource
  const instances = { status, scale, CacheView: cache.of(resource), FreshReadSession: new FreshReadSession() }
  await cache.close()
  return new Set([...names, ...Object.entries(instances).flatMap(([name, object]) => methodsOf(name, object))])
}
