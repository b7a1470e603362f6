import type { AuditContext } from '../../audit/audit-context.ts'
import type { Fields } from '../../resources/fields.ts'

/** A call of a webhook that may change an object. */
export interface MutatingCall {
  readonly configuration: string
  readonly webhook: string
  /** 1 when it is asked again. */
  readonly round: number
  /** Place of the webhook among all. */
  readonly index: number
}

/** Tells the audit log of a webhook that could not be asked, and did not have to be. */
export function noteFailedOpen(
  audit: AuditContext | undefined,
  kind: 'mutation' | 'validating',
  { webhook, round, index }: Omit<MutatingCall, 'configuration'>,
): void {
  audit?.annotate(`failed-open.${kind}.webhook.admission.k8s.io/round_${round}_index_${index}`, webhook)
}

/**
 * Tells the audit log what a webhook has done (`apiserver: pkg/admission/plugin/webhook/mutating: webhookAnnotator`).
 *
 * @param patch none where it wanted no change
 */
export function noteMutation(
  audit: AuditContext | undefined,
  { configuration, webhook, round, index }: MutatingCall,
  { mutated, patch = [] }: { readonly mutated: boolean; readonly patch?: readonly Fields[] | undefined },
): void {
  const place = `webhook.admission.k8s.io/round_${round}_index_${index}`
  audit?.annotate(`mutation.${place}`, JSON.stringify({ configuration, webhook, mutated }))
  if (patch.length === 0 || audit?.keeps('Request') !== true) return
  audit.annotate(`patch.${place}`, JSON.stringify({ configuration, webhook, patch, patchType: 'JSONPatch' }))
}
