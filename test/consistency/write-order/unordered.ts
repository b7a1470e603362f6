import { vi } from 'vitest'
import { OrderedWrite } from '../../../packages/client/src/session/call/write/ordered-write.ts'

/** Plants a bug: no write waits for the earlier writes to its object. Disposing of the result removes the bug. */
export function withoutOrder(): Disposable {
  return vi.spyOn(OrderedWrite, 'of').mockReturnValue(undefined)
}
