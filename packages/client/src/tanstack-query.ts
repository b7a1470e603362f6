export { followInformer, freshMutation, listQuery, objectQuery, resourceKey } from './integrations/tanstack-query.ts'
export type { KubeMutation, KubeQuery, KubeQueryKey, ResourceKey } from './integrations/tanstack-query.ts'
