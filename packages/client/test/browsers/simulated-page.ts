import { onTestFinished, vi } from 'vitest'

/** Drops a header that a browser forbids. */
class BrowserRequest extends Request {
  constructor(input: RequestInfo | URL, init?: RequestInit) {
    super(input, init)
    this.headers.delete('accept-encoding')
  }
}

/** Makes the client's platform checks detect a browser's page at `origin`, until the test ends. */
export function simulatePage(origin: string): void {
  vi.stubGlobal('location', new URL(origin)).stubGlobal('origin', origin).stubGlobal('Request', BrowserRequest)
  const load = process.getBuiltinModule.bind(process)
  // Keep the other modules, because the client may cache their absence beyond this test.
  const spy = vi
    .spyOn(process, 'getBuiltinModule')
    .mockImplementation((id) => (id === 'node:util' ? undefined : load(id)))
  onTestFinished(() => {
    spy.mockRestore()
    vi.unstubAllGlobals()
  })
}
