// Measures how the CPU time of `waitForManifests` scales with the number of Jobs, which complete one by one.
//   node --conditions=@freshread/source benchmarks/client/manifest-wait.ts
import { setImmediate } from 'node:timers/promises'
import { KubeClient, waitForManifests } from '@freshread/client'

/** A stub serves the Jobs, so that no server adds to the time. */
async function cpuMs(count: number): Promise<number> {
  const jobs = Array.from({ length: count }, (_, index) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: `job-${index}`, namespace: 'default', uid: `${index}`, resourceVersion: '1' },
  }))
  const unread = new Map(jobs.map((job) => [job.metadata.name, job]))
  const events = new TransformStream<Uint8Array, Uint8Array>()
  const writer = events.writable.getWriter()
  const send = (type: string, object: object): Promise<void> =>
    writer.write(Buffer.from(`${JSON.stringify({ type, object })}\n`))
  const fetch = async (url: string): Promise<Response> => {
    const name = new URL(url).pathname.split('/').at(-1)!
    if (name === 'v1') return Response.json({ resources: [{ name: 'jobs', kind: 'Job', namespaced: true }] })
    if (name === 'jobs') return new Response(events.readable)
    const response = Response.json(unread.get(name))
    unread.delete(name)
    return response
  }
  const kube = new KubeClient({ baseURL: 'http://localhost', fetch })

  const start = process.cpuUsage()
  const waiting = waitForManifests(kube, jobs)
  for (const job of jobs) await send('ADDED', job)
  await send('BOOKMARK', { metadata: { resourceVersion: '1', annotations: { 'k8s.io/initial-events-end': 'true' } } })
  while (unread.size > 0) await setImmediate()
  const status = { conditions: [{ type: 'Complete', status: 'True' }] }
  for (const [index, job] of jobs.entries())
    await send('MODIFIED', { ...job, metadata: { ...job.metadata, resourceVersion: `${index + 2}` }, status })
  await waiting
  const { user, system } = process.cpuUsage(start)
  await kube.close()
  // The stub ignores aborts, so end its watch here.
  await writer.abort()
  return (user + system) / 1000
}

let [many, few] = [Infinity, Infinity]
for (let round = 0; round < 5; round++) {
  many = Math.min(many, await cpuMs(2000))
  few = Math.min(few, await cpuMs(200))
}
console.log(`2,000 Jobs take ${many.toFixed(0)} ms, ${(many / few).toFixed(1)} times as long as 200; 10 is linear`)
