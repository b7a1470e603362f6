// Adds the caller's line to the stack of a failed call. An error that starts in a timer or a socket has no such line,
// and one that starts deep in a request reaches it only after V8's limit of ten frames.
//
// 1. The code that creates an error, or receives it from the network, marks it with `ownError`. Any other error may
//    belong to the application, and is never changed.
// 2. An async function near the public call catches the error, and throws `withCallerStack(error)`. V8 then lists the
//    functions that await this one. Capturing a stack at the start instead would slow down every successful call.
import { sharedState } from './shared-state.ts'
import { fieldsOf } from './thrown.ts'

/** The function that caught an error, followed by the functions that await it. */
type Chain = readonly string[]

interface Callers {
  /** The latest first. */
  chains: readonly Chain[]
  isShared: boolean
}

const FRAME = '\n    at '
const ORIGIN_FRAMES = 3
/** Enough to see the whole chain of a call that another call has made. */
const MAX_CHAIN_LENGTH = 100
/** With the frame that created the error, these fill ten frames. */
const SHARED_CALLERS = 3
const FRAMES_PER_SHARED_CALLER = 3
const SHARED_HEADING = '\n    One of several calls that failed with this error:'

const callersByError = /* @__PURE__ */ sharedState('errorCallers', () => new WeakMap<object, Callers>())

/** Allows {@link withCallerStack} to change the stack of `error`, and returns the error. */
export function ownError<E>(error: E): E {
  if (typeof error === 'object' && error !== null && !callersByError.has(error)) {
    callersByError.set(error, { chains: [], isShared: false })
  }
  return error
}

/**
 * Returns `error`, whose stack now shows the callers. Call it directly in the `catch` block of an async function.
 *
 * @param signal the caller's. Its reason stays as it is, even if that is the error of an earlier call
 */
export function withCallerStack<E>(error: E, signal: { readonly reason?: unknown } | null | undefined): E {
  const callers = callersByError.get(error as object)
  // In Node 24, `stack` has a setter, which freezing does not disable.
  if (!callers || error === signal?.reason || Object.isFrozen(error)) return error
  const { stack, message } = fieldsOf(error)
  const chain = currentChain()
  if (typeof stack !== 'string' || typeof message !== 'string' || chain.length === 0) return error

  const others = callers.chains.filter((earlier) => !leadsTo(earlier, chain))
  callers.chains = [chain, ...others].slice(0, SHARED_CALLERS)
  callers.isShared ||= others.length > 0

  // The message may quote another stack.
  const messageEnd = stack.includes(message) ? stack.indexOf(message) + message.length : 0
  const start = `${stack}${FRAME}`.indexOf(FRAME, messageEnd)
  const frames = framesOf(stack.slice(start))
  const trace = callers.isShared ? sharedTrace(frames, callers.chains) : singleTrace(frames, chain)
  // Unlike an assignment, this does not throw for a read-only property.
  Reflect.set(error as object, 'stack', stack.slice(0, start) + trace)
  return error
}

/** Settles like `call`, and passes its error through {@link withCallerStack}. */
export async function showingCaller<T>(call: Promise<T>, signal: AbortSignal | null | undefined): Promise<T> {
  try {
    return await call
  } catch (error) {
    throw withCallerStack(error, signal)
  }
}

function singleTrace(frames: readonly string[], chain: Chain): string {
  const limit = Error.stackTraceLimit
  const shown = frames.slice(0, limit)
  if (chain.slice(1).every((frame) => shown.includes(frame))) return frames.join('')
  const origin = frames.slice(0, ORIGIN_FRAMES).filter((frame) => !chain.includes(frame))
  return [...origin, ...chain].slice(0, limit).join('')
}

/** Callers that share a request, a connection or an informer receive one error, which must not blame just one of them. */
function sharedTrace(frames: readonly string[], chains: readonly Chain[]): string {
  const sections = chains.map((chain) => {
    const callers = chain.length > 1 ? chain.slice(1) : chain
    return SHARED_HEADING + callers.slice(0, FRAMES_PER_SHARED_CALLER).join('')
  })
  return (frames[0] ?? chains[0]![0]) + sections.join('')
}

/** Whether `inner` is the chain of the same call as `outer`, or of a call that it has made. */
function leadsTo(inner: Chain, outer: Chain): boolean {
  const [catcher, ...callers] = inner.slice(-outer.length)
  // A function catches at another position than it awaits.
  const functionOf = (frame = ''): string => frame.replace(/async |:\d+:\d+/g, '')
  return functionOf(catcher) === functionOf(outer[0]) && callers.join('') === outer.slice(1).join('')
}

/** It is empty if the program has turned stacks off, or if they do not have V8's format. */
function currentChain(): Chain {
  const limit = Error.stackTraceLimit
  if (!(limit > 0)) return []
  const holder = new Error()
  Reflect.set(Error, 'stackTraceLimit', Math.max(limit, MAX_CHAIN_LENGTH))
  Error.captureStackTrace?.(holder, withCallerStack)
  Reflect.set(Error, 'stackTraceLimit', limit)
  // Node's task queues and `Promise.all` are not callers.
  return framesOf(String(holder.stack)).filter((frame) => /:\d+:\d+/.test(frame) && !frame.includes('node:internal'))
}

function framesOf(stack: string): string[] {
  return stack.match(/\n {4}at .*/g) ?? []
}
