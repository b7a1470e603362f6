import type { AuditContext } from '../audit/audit-context.ts'
import type { Denial, PolicyAnnotation } from './policy.ts'

/** The maximum number of failed validations that the audit log records for one write. */
const MAX_FAILURES = 50
/** The maximum length of one audit annotation value. */
const MAX_VALUE = 10 * 1024

/**
 * Collects the audit annotations of validating policies for one write
 * (`apiserver: pkg/admission/plugin/policy/validating: dispatcher.go`).
 */
export class PolicyAuditAnnotations {
  readonly #audit: AuditContext | undefined
  readonly #annotations = new Map<string, Set<string>>()
  readonly #failures: object[] = []

  constructor(audit: AuditContext | undefined) {
    this.#audit = audit
  }

  /** Adds the `auditAnnotations` from one evaluation of a policy. */
  annotate(policy: string, annotations: readonly PolicyAnnotation[]): void {
    for (const { key, value } of annotations) {
      const name = `${policy}/${key}`
      const values = this.#annotations.getOrInsertComputed(name, () => new Set())
      values.add(value.slice(0, MAX_VALUE))
    }
  }

  /** Records a failed validation for a binding that has the `Audit` action. */
  fail(
    { message, policy, binding, index }: Denial & { readonly policy: string; readonly binding: string },
    validationActions: readonly string[],
  ): void {
    if (this.#failures.length === MAX_FAILURES) return
    this.#failures.push({ message, policy, binding, expressionIndex: index, validationActions })
  }

  publish(): void {
    for (const [name, values] of this.#annotations) this.#audit?.annotate(name, [...values].join(', '))
    if (this.#failures.length === 0) return
    this.#audit?.annotate('validation.policy.admission.k8s.io/validation_failure', JSON.stringify(this.#failures))
  }
}
