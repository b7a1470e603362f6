// A failed login's error may be the application's own, so it is remembered instead of wrapped. Its request was not sent.
// Unlike `markUnsent`, this mark causes no further retry, which would flood a token service.
import { sharedState } from './shared-state.ts'

const errors = /* @__PURE__ */ sharedState('loginErrors', () => new WeakSet<object>())

export function markLoginError(error: unknown): void {
  errors.add(Object(error) as object)
}

export function isLoginError(error: unknown): boolean {
  return errors.has(error as object)
}
