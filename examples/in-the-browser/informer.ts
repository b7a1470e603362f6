// An Informer in a page, of a cluster that has a port: the page's own origin, as behind a development server's proxy.
import { Informer, KubeClient } from '@freshread/client'

/** What happened, for a test to look at. */
export interface InformerOutcome {
  readonly told: readonly string[]
}

/** Creates objects one after the other, each when the informer has told of the one before. */
async function run(): Promise<InformerOutcome> {
  const kube = new KubeClient({ baseURL: location.origin })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const informer = new Informer(maps)
  const told: string[] = []
  await informer.start().whenSynced()
  for (const name of ['a', 'b']) {
    const added = new Promise((resolve) => informer.once('add', ({ metadata }) => resolve(told.push(metadata.name))))
    await maps.create({ metadata: { name } })
    await added
  }
  informer.stop()
  return { told }
}

void run().then(
  (outcome) => (document.body.textContent = JSON.stringify(outcome)),
  (error: unknown) => (document.body.textContent = JSON.stringify({ error: String(error) })),
)
