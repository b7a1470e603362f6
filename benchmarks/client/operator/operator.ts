// Gives each Website a ConfigMap and a Ready condition. Keep it equivalent to go/main.go.
//   operator.ts CONCURRENCY [--indexed]
import { Controller, type KubeObject, setCondition, setControllerReference } from '@freshread/client'
import { connect, runOperator } from '@freshread/client/node'
import type { WebsiteV1 } from '../../../examples/controller/crds.ts'

const isIndexed = process.argv.includes('--indexed')

function controllerUids({ metadata }: KubeObject): string[] {
  return metadata?.ownerReferences?.filter(({ controller }) => controller).map(({ uid }) => uid) ?? []
}

await runOperator({
  name: 'benchmark',
  client: connect(),
  port: 0,
  controllers({ kube, cache }) {
    const websites = kube.resource('example.com/v1', 'websites')
    const configMaps = kube.resource('v1', 'configmaps')
    const children = isIndexed ? cache.of(configMaps, { indexes: { owner: controllerUids } }) : cache.of(configMaps)
    const controller = new Controller({
      for: cache.of(websites),
      concurrency: Number(process.argv[2]),
      async reconcile(website: WebsiteV1, { signal }) {
        const { name = '', namespace = '', uid = '', generation } = website.metadata ?? {}
        const [existing] = isIndexed
          ? await children.byIndex('owner', uid, { namespace, signal })
          : [await children.get(name, { namespace, signal })]
        if (!existing) {
          const metadata = isIndexed ? { generateName: `${name}-`, namespace } : { name, namespace }
          const child = { metadata, data: { image: website.spec.image } }
          await configMaps.create(setControllerReference(website, child), { signal })
        }

        const hasChanged = setCondition(website, {
          type: 'Ready',
          status: 'True',
          reason: 'Configured',
          message: 'The ConfigMap exists',
          observedGeneration: generation,
        })
        if (hasChanged) await websites.status.update(website, { signal })
      },
    })
    return [controller.owns(children)]
  },
})
