import type { defineNetwork } from 'msw/experimental'

type OnUnhandledFrame = NonNullable<Parameters<typeof defineNetwork>[0]['onUnhandledFrame']>

type Verdict = 'bypass' | 'error' | void

/** The policy for unhandled requests. A function returns `error` to fail one, or anything else to let it through. */
export type UnhandledRequest = 'bypass' | 'error' | ((request: Request) => Verdict | Promise<Verdict>)

/** @throws TypeError when `value` is none of the forms */
export function checkUnhandled(caller: string, value: unknown): void {
  if (value === 'bypass' || value === 'error' || typeof value === 'function') return
  throw new TypeError(
    `${caller}: option onUnhandledRequest must be 'bypass', 'error' or a function, got ${String(value)}`,
  )
}

/** The callback form: the named strategies of MSW let requests out whose path looks like a file, such as a ConfigMap `a.json`. */
export function onUnhandledFrame(unhandled: UnhandledRequest): OnUnhandledFrame {
  return async ({ frame }) => {
    const data = frame.data as { request?: Request }
    if (data.request === undefined) return
    const verdict = await decide(unhandled, data.request)
    if (verdict === 'error') (frame as unknown as { errorWith(reason: Response): void }).errorWith(Response.error())
  }
}

/** @throws TypeError if the request must not reach the network */
export async function assertMayBypass(unhandled: UnhandledRequest, request: Request): Promise<void> {
  if ((await decide(unhandled, request)) !== 'error') return
  throw new TypeError(
    `Blocked ${request.method} ${request.url}: no handler matches it, and onUnhandledRequest rejects it. ` +
      'Add a handler, or set baseUrl if this is the cluster.',
  )
}

async function decide(unhandled: UnhandledRequest, request: Request): Promise<Verdict> {
  return typeof unhandled === 'function' ? unhandled(request) : unhandled
}
