// An operator that makes consistency bugs visible. It keeps one Secret with a generated name for each Website's
// generation, so a stale read creates a duplicate. It logs each action as a word, a timestamp and a subject.
//
// Two annotations of a Website hold timestamps. Its reconcile sleeps until "slow-until". Before "block-until", its
// reconcile blocks the event loop just before the create.
import { access } from 'node:fs/promises'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { Controller, type KubeCache, KubeClient, isNotFound, setControllerReference } from '@freshread/client'
import { connect, runOperator } from '@freshread/client/node'
import type { WebsiteV1 } from '../../../examples/controller/crds.ts'
import { websiteController } from '../../../examples/controller/website-controller.ts'

const print = (what: string, subject = ''): void => console.log(`${what} ${Date.now()} ${subject}`)

/** Blocks in the middle of a task, as a long computation does, until the suite sends SIGCONT. */
function block(subject: string): void {
  print('blocked', subject)
  process.kill(process.pid, 'SIGSTOP')
}

/**
 * Blocks the process, and returns a client for the next write. That write must start before the expired timers report
 * the lost Lease. The client therefore uses the global `fetch`: a client from `connect()` yields to the event loop
 * before each request, which would let the timers fire.
 */
async function blockBeforeWrite({ session }: KubeClient, key: string): Promise<KubeClient> {
  const headers = { authorization: `Bearer ${process.env['TOKEN']}` }
  const kube = new KubeClient({ baseURL: process.env['SERVER']!, session, headers })
  await kube.resource('example.com/v1', 'websites').in('sites').get(key)
  await nextTurn()
  // Await a file operation, so that the block happens in the event loop's I/O phase, while the connection is idle.
  await access('.')
  block(key)
  // If the write is sent, an expired timer would abort it at once. Block for a second, so that the server can store it.
  setImmediate(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000))
  return kube
}

function observeRequests({ session }: KubeClient): void {
  session.on('response', ({ request: { verb, resource }, status }) => {
    if (verb === 'list') print('list', resource)
    if (resource !== 'leases') return
    if (verb === 'create' && status === 409) print('lost-race')
    if (status === 404 && process.env['BLOCK_AT_MISSING_LEASE']) {
      delete process.env['BLOCK_AT_MISSING_LEASE']
      block(resource)
    }
  })
}

function revisionController(kube: KubeClient, cache: KubeCache): Controller<WebsiteV1> {
  const secrets = kube.resource('v1', 'secrets', { namespace: 'sites' })
  const children = cache.of(secrets)
  return new Controller({
    name: 'revisions',
    for: cache.of(kube.resource('example.com/v1', 'websites')),
    // Leaves workers for the other keys while a fault keeps 16 reconciles waiting.
    concurrency: 20,
    // Keep reconciling while the watches lag, so that the next leader has writes to catch up with.
    independentKeys: true,
    async reconcile(website, { signal }) {
      const { name, uid, generation, deletionTimestamp, annotations } = website.metadata!
      const remainingMs = (annotation: string): number => Number(annotations?.[annotation] ?? 0) - Date.now()
      print('start', name)
      try {
        const labels = { owner: uid!, generation: String(generation) }
        const owned = await children.list({ labelSelector: `owner=${uid}`, signal })
        const [current, duplicate] = owned.filter(
          (child) => child.metadata?.labels?.['generation'] === labels.generation,
        )
        if (duplicate) print('duplicate', name)
        // Gives faults a chance to fall between the read and the write.
        await sleep(Math.max(200, remainingMs('slow-until')), undefined, { signal })
        if (deletionTimestamp) return
        const child = { metadata: { generateName: `${name}-`, namespace: 'sites', labels } }
        if (!current) {
          const writer = remainingMs('block-until') > 0 ? await blockBeforeWrite(kube, name!) : kube
          await writer.resource('v1', 'secrets').create(setControllerReference(website, child), { signal })
          print('created', name)
        }
        for (const { metadata } of owned.filter((other) => other !== current)) {
          await secrets.delete(metadata!.name!, { signal }).catch((error: unknown) => {
            if (!isNotFound(error)) throw error
          })
        }
      } finally {
        print('end', name)
      }
    },
  }).owns(children)
}

const shards = Number(process.env['SHARDS']) || undefined
const client = connect()
observeRequests(client)
await runOperator({
  name: 'variant',
  port: Number(process.env['PORT']),
  client,
  shards,
  // The guide's program does not support shards, so sharded runs include its controller here.
  controllers: ({ kube, cache }) => [
    revisionController(kube, cache).on('reconciled', (key) => console.log(`Revised ${key}`)),
    ...(shards ? [websiteController(kube, cache).on('reconciled', (key) => console.log(`Reconciled ${key}`))] : []),
  ],
})
