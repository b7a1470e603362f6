import { EventEmitter } from 'eventemitter3'

/**
 * An EventEmitter whose listeners cannot fail what they are told of, or keep each other from being told: what one
 * throws is reported as an uncaught error.
 */
export class Emitter<Events extends object> extends EventEmitter<Events> {
  override emit<E extends EventEmitter.EventNames<Events>>(
    event: E,
    ...args: EventEmitter.EventArgs<Events, E>
  ): boolean {
    const listeners = this.listeners(event)
    for (const listener of listeners) {
      // Takes off only those that were to be told once.
      this.off(event, listener, undefined, true)
      try {
        ;(listener as (...args: unknown[]) => void).apply(this, args)
      } catch (error) {
        queueMicrotask(() => {
          throw error
        })
      }
    }
    return listeners.length > 0
  }
}
