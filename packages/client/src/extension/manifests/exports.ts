export type { OperatorManifest } from './manifest.ts'
export { operatorManifests } from './operator-manifests.ts'
export type { OperatorManifestsOptions } from './options.ts'
