import { declared, type FieldError } from '@freshread/core/apiserver'

/**
 * Errors in upstream's order: what its types declare is checked behind all that is written by hand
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
