import { createKubeProxy } from '@freshread/client'
import { userClient } from '../../../lib/kube'

const proxy = createKubeProxy({ client: userClient, resources: ['deployments.apps'], pathPrefix: '/kube' })

export { proxy as GET, proxy as DELETE }
