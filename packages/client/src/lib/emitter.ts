import { EventEmitter } from 'eventemitter3'

/** How eventemitter3 stores a listener. Its public `listeners()` omits `context` and `once`. */
interface Registration {
  readonly fn: (...args: unknown[]) => void
  readonly context: unknown
  readonly once: boolean
}

interface Internals {
  readonly _events: Readonly<Record<PropertyKey, Registration | Registration[] | undefined>>
}

/** An EventEmitter that reports a listener's exception as an uncaught error, and still calls the other listeners. */
export class Emitter<Events extends object> extends EventEmitter<Events> {
  // The second signatures accept one listener for a union of event names, which eventemitter3's types reject.
  override on<E extends EventEmitter.EventNames<Events>>(
    event: E,
    listener: EventEmitter.EventListener<Events, E>,
    context?: unknown,
  ): this
  override on<E extends keyof Events>(event: E, listener: Events[E]): this
  override on(...args: unknown[]): this {
    return Reflect.apply(super.on, this, args) as this
  }

  override off<E extends EventEmitter.EventNames<Events>>(
    event: E,
    listener?: EventEmitter.EventListener<Events, E>,
    context?: unknown,
    once?: boolean,
  ): this
  override off<E extends keyof Events>(event: E, listener: Events[E]): this
  override off(...args: unknown[]): this {
    return Reflect.apply(super.off, this, args) as this
  }

  override emit<E extends EventEmitter.EventNames<Events>>(
    event: E,
    ...args: EventEmitter.EventArgs<Events, E>
  ): boolean {
    const registered = (this as unknown as Internals)._events[event]
    if (!registered) return false
    for (const { fn, context, once } of Array.isArray(registered) ? [...registered] : [registered]) {
      if (once) this.off(event, fn as EventEmitter.EventListener<Events, E>, context, true)
      try {
        fn.apply(context, args)
      } catch (error) {
        queueMicrotask(() => {
          throw error
        })
      }
    }
    return true
  }
}
