/**
 * Parses and prints manifests as Kubernetes does, in Node and in browsers. General YAML libraries follow other rules: they
 * read `defaultMode: 0400` as the decimal 400, and print the string `on` so that Kubernetes reads a boolean.
 *
 * @see [Apply manifests](../../../docs/client/deploying.md#edit-manifests)
 *
 * @module
 */

export { formatManifests } from './api/apply/format-manifests.ts'
export { type ParseManifestsOptions, parseManifests } from './api/apply/parse-manifests.ts'
