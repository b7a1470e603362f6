import type { V1Deployment } from '@kubernetes/client-node'
import { STALL_MS, type Stage, createClients, duringStall, printRetries, throwSummary } from './scene.ts'

const DEPLOYMENT = '/apis/apps/v1/namespaces/shop/deployments/checkout'
const STRATEGIC = { headers: { 'content-type': 'application/strategic-merge-patch+json' } }

const READS: readonly { title: string; image: string; query: (written: string) => string }[] = [
  { title: 'A cached read', image: 'checkout:1.9.1', query: () => '?resourceVersion=0' },
  {
    title: 'A read pinned by hand',
    image: 'checkout:1.9.2',
    query: (written) => `?resourceVersion=${written}`,
  },
]

/** Lets both clients update a Deployment during a stall, and read it back in two ways. */
export async function showStall(stage: Stage): Promise<void> {
  const { timeline } = stage
  const { clients, session } = createClients(stage)
  printRetries(session, timeline)

  for (const { title, image, query } of READS) {
    timeline.heading(`${title}: the watch cache stalls for ${STALL_MS / 1000} s`, title)
    const patch = { spec: { template: { spec: { containers: [{ name: 'checkout', image }] } } } }
    await duringStall(stage, async () => {
      let written = ''
      for (const [name, http] of clients) {
        await timeline.ask(
          name,
          `PATCH deployment checkout: image ${image}`,
          () => http.patch<V1Deployment>(DEPLOYMENT, patch, STRATEGIC),
          ({ data }) => {
            const isRepeated = data.metadata?.resourceVersion === written
            written = data.metadata?.resourceVersion ?? ''
            return `resourceVersion ${written}${isRepeated ? ' (no change)' : ''}`
          },
        )
      }
      const reads = clients.map(([name, http]) =>
        timeline.ask(
          name,
          `GET deployment checkout${query(written)}`,
          () => http.get<V1Deployment>(DEPLOYMENT + query(written)).catch(throwSummary),
          ({ data }) => describe(data, image),
        ),
      )
      await Promise.all(reads)
    })
  }
}

function describe({ spec }: V1Deployment, written: string): string {
  const image = spec?.template.spec?.containers[0]?.image?.split('/').at(-1)
  return `${image}, ${image === written ? 'fresh' : 'stale'}`
}
