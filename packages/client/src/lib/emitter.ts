import { EventEmitter } from 'eventemitter3'

type Name<Events extends object> = EventEmitter.EventNames<Events>
type Listener<Events extends object, E extends Name<Events>> = EventEmitter.EventListener<Events, E>

// Each listener's try/catch wrapper is cached, so that `off` passes eventemitter3 the same function as `on` did.
const guards = new WeakMap<object, unknown>()
const originals = new WeakMap<object, unknown>()

function guarded<F>(listener: F): F {
  if (typeof listener !== 'function' || originals.has(listener)) return listener
  if (guards.has(listener)) return guards.get(listener) as F
  const guard = function (this: unknown, ...args: unknown[]): void {
    try {
      listener.apply(this, args)
    } catch (error) {
      queueMicrotask(() => {
        throw error
      })
    }
  }
  guards.set(listener, guard)
  originals.set(guard, listener)
  return guard as F
}

/** An EventEmitter that reports a listener's exception as an uncaught error, and still calls the other listeners. */
export class Emitter<Events extends object> extends EventEmitter<Events> {
  // The second overloads of `on` and `off` accept a union of event names, which eventemitter3's types reject.
  override on<E extends Name<Events>>(event: E, listener: Listener<Events, E>, context?: unknown): this
  override on<E extends keyof Events>(event: E, listener: Events[E]): this
  override on(event: never, listener: never, context?: unknown): this {
    return super.on(event, guarded(listener), context)
  }

  override off<E extends Name<Events>>(
    event: E,
    listener?: Listener<Events, E>,
    context?: unknown,
    once?: boolean,
  ): this
  override off<E extends keyof Events>(event: E, listener: Events[E]): this
  override off(event: never, listener: never, context?: unknown, once?: boolean): this {
    return super.off(event, guarded(listener), context, once)
  }

  override once<E extends Name<Events>>(event: E, listener: Listener<Events, E>, context?: unknown): this {
    return super.once(event, guarded(listener), context)
  }

  override addListener<E extends Name<Events>>(event: E, listener: Listener<Events, E>, context?: unknown): this {
    return super.addListener(event, guarded(listener), context)
  }

  override removeListener<E extends Name<Events>>(
    event: E,
    listener?: Listener<Events, E>,
    context?: unknown,
    once?: boolean,
  ): this {
    return super.removeListener(event, guarded(listener), context, once)
  }

  override listeners<E extends Name<Events>>(event: E): Listener<Events, E>[] {
    return super.listeners(event).map((guard) => originals.get(guard) as Listener<Events, E>)
  }
}
