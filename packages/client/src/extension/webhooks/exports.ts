export { admissionWebhook } from './admission.ts'
export type { AdmissionContext, AdmissionProblem, AdmissionWebhookOptions } from './admission-options.ts'
export type { Webhook } from './webhook.ts'
