// Gives each Website a ConfigMap and a Ready condition. Keep it equivalent to go/main.go.
import { Controller, setCondition, setControllerReference } from '@freshread/client'
import { runOperator } from '@freshread/client/node'
import type { WebsiteV1 } from '../../../examples/controller/crds.ts'

await runOperator({
  name: 'benchmark',
  port: 0,
  controllers({ kube, cache }) {
    const websites = kube.resource('example.com/v1', 'websites')
    const configMaps = kube.resource('v1', 'configmaps')
    const children = cache.of(configMaps)
    const controller = new Controller({
      for: cache.of(websites),
      concurrency: Number(process.argv[2]),
      async reconcile(website: WebsiteV1, { signal }) {
        const { name = '', namespace = '', generation } = website.metadata ?? {}
        if (!(await children.get(name, { namespace, signal }))) {
          const child = { metadata: { name, namespace }, data: { image: website.spec.image } }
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
