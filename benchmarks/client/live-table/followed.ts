// With --against, these come from the other checkout.
export { Informer, KubeClient } from '@freshread/client'
export { followInformer, listQuery } from '@freshread/client/tanstack-query'
