// Collects the events, counters and uncaught exceptions of a run. Its patches and handlers affect the whole process.
import { Controller, type FreshReadSession, Informer, LeaderElector } from '@freshread/client'
import { type Fact, classOf } from './facts.ts'

export class Observer {
  readonly #facts = new Map<string, string>()
  #session: FreshReadSession | undefined

  constructor() {
    const facts = this.#facts
    // Node reports unhandled rejections here too.
    process.on('uncaughtException', (error) => facts.set('uncaught', `${classOf(error)}: ${Object(error).message}`))
    // Patch emit() instead of listening. A listener would change how errors are reported, and some instances are
    // private.
    for (const [name, type] of Object.entries({ Controller, Informer, LeaderElector })) {
      const prototype = type.prototype as { emit: (event: string, ...values: unknown[]) => boolean }
      const { emit } = prototype
      prototype.emit = function (event, ...values) {
        facts.set(`events.${name}.${event}`, 'emitted')
        return emit.call(this, event, ...values)
      }
    }
  }

  follow(session: FreshReadSession): void {
    this.#session = session
    const requests = new WeakSet<object>()
    session.on('try', ({ request }) => void requests.add(request))
    for (const name of ['retry', 'response', 'wait', 'unpin', 'throttled', 'gone', 'give-up'] as const) {
      session.on(name, ({ request, reason }: { request: object; reason?: string }) => {
        if (reason) this.#facts.set(`session.${name}.${reason}`, 'emitted')
        // Record if this event's request object is not the one from a 'try' event. Listeners may rely on its identity,
        // for example as a WeakMap key.
        if (!requests.has(request)) this.#facts.set(`without-try.${name}`, 'emitted')
      })
    }
  }

  /** Returns the facts since the last call. The session has a counter for each of its events. */
  drain(): Fact[] {
    const counters = Object.entries(this.#session!.stats())
    const facts = [...this.#facts, ...counters.map(([name, count]): Fact => [`session.${name}`, count ? 'some' : '0'])]
    this.#facts.clear()
    return facts
  }
}
