// Explores runOperator for longer than any test waits. With `handled`, the process has its own signal handlers.
import { Controller, KubeClient } from '@freshread/client'
import { runOperator } from '@freshread/client/node'
import { explore } from '../src/explore/explore.ts'

if (process.argv[2] === 'handled') for (const name of ['SIGINT', 'SIGTERM']) process.once(name, () => {})

await explore({
  run({ fetch, signal }) {
    const running = runOperator({
      name: 'maps',
      client: new KubeClient({ baseURL: 'https://cluster', fetch, namespace: 'default' }),
      signal,
      controllers: ({ kube, cache }) => [
        new Controller({ for: cache.of(kube.resource('v1', 'configmaps')), reconcile() {} }),
      ],
    })
    console.log('running')
    return running
  },
  schedules: { limit: 1_000_000, upTo: 100 },
}).catch((error: Error) => console.log(`rejected: ${error.message}`))
