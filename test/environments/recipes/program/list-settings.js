// A program that knows nothing of FreshRead. It finds the cluster as kubectl does.
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'

const config = new KubeConfig()
config.loadFromDefault()
const { items } = await config.makeApiClient(CoreV1Api).listNamespacedConfigMap({ namespace: 'default' })
for (const { metadata } of items) console.log(metadata.name)
