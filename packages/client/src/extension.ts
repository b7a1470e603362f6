/**
 * Extends the Kubernetes API with CRDs and admission webhooks that you define in TypeScript.
 *
 * Start with {@link defineResource}, or with {@link admissionWebhook} for a built-in kind. `runOperator()` from
 * `@freshread/client/node` serves the webhooks, and {@link operatorManifests} creates the objects that install
 * everything.
 *
 * @see [Custom resources](../../../docs/client/custom-resources.md) and [Webhooks](../../../docs/client/webhooks.md)
 *
 * @module
 */

// Custom resources: a CRD, its types and its conversions, from one schema.
export { defineResource } from './extension/resource/define-resource.ts'
export { builtIn } from './extension/resource/built-in.ts'
export type { DefinedResource, Kept, ObjectOf, Version as DefinedVersion } from './extension/resource/resource-types.ts'
export { checkConversions } from './extension/resource/check-conversions.ts'
export { migrateStorage } from './extension/migration/migrate-storage.ts'

// Webhooks: fetch-style handlers that validate or mutate any resource.
export { admissionWebhook } from './extension/webhooks/admission.ts'
export type {
  AdmissionContext,
  AdmissionProblem,
  AdmissionWebhookOptions,
} from './extension/webhooks/admission-options.ts'
export type { Webhook } from './extension/webhooks/webhook.ts'

// Manifests: the objects that install an operator.
export { operatorManifests } from './extension/manifests/operator-manifests.ts'
export type { OperatorManifest } from './extension/manifests/manifest.ts'
export type { OperatorManifestsOptions } from './extension/manifests/options.ts'
