import { fieldsOf } from '../../lib/thrown.ts'

/** The manager of an instance's request or response interceptors. */
export interface Interceptors {
  use(...handlers: unknown[]): number
  eject(id: number): void
}

/** An interceptor that has been added to an instance. */
export interface Registration {
  isActive(): boolean
  readonly eject: () => void
}

/** Adds an interceptor, which the application may later remove with `clear()`. */
export function register(manager: Interceptors, fulfilled: unknown, rejected: unknown, options?: object): Registration {
  const id = manager.use(fulfilled, rejected, options)
  // `handlers` is private. If it does not show the entry, `clear()` cannot be detected.
  const handlers = (): unknown[] => (manager as { handlers?: unknown[] }).handlers ?? []
  const entry = handlers().find(
    (each) => fieldsOf(each).fulfilled === fulfilled && fieldsOf(each).rejected === rejected,
  )
  let isEjected = false
  const isActive = (): boolean => !isEjected && (!entry || handlers().includes(entry))
  const eject = (): void => {
    // After `clear()`, older axios versions give the id to another interceptor.
    if (isActive()) manager.eject(id)
    isEjected = true
  }
  return { isActive, eject }
}
