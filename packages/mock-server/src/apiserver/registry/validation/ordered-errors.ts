import { declared, type FieldError } from '@freshread/core/apiserver'

/**
 * Collects errors in upstream's order: errors from handwritten validation first, then those from declarative validation
 * (`apiserver: pkg/registry/rest/validate.go`).
 */
export class OrderedErrors {
  readonly #byHand: FieldError[] = []
  readonly #declared: FieldError[] = []

  add(...errors: readonly FieldError[]): void {
    this.#byHand.push(...errors)
  }

  declared(...errors: readonly FieldError[]): void {
    this.#declared.push(...errors.map(declared))
  }

  get all(): FieldError[] {
    return [...this.#byHand, ...this.#declared]
  }
}
