import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import type { VirtualTime } from './virtual-time.ts'

/** Tells code that gets anywhere from code that only waits. */
export class Progress {
  readonly #time: VirtualTime
  #since = 0
  /** What the code has asked since something was written or happened, and was told. */
  readonly #told = new Set<string>()

  constructor(time: VirtualTime) {
    this.#time = time
  }

  /** Milliseconds since the code last got anywhere, or something happened to it. */
  get idleMs(): number {
    return this.#time.elapsed - this.#since
  }

  /** The code gets somewhere. */
  note(): void {
    this.#since = this.#time.elapsed
  }

  /** Something happened: whoever asks again may be told something else. */
  noteEvent(): void {
    this.note()
    this.#told.clear()
  }

  /** The code is answered: who asks the same again though nothing was written, or renews a lease, waits. */
  noteAnswer({ method, path }: KubeRequest, status: number, hasWritten: boolean): void {
    if (path.startsWith('/apis/coordination.k8s.io/')) return
    if (hasWritten) this.#told.clear()
    const told = `${method} ${path} ${status}`
    if (this.#told.has(told)) return
    this.#told.add(told)
    this.note()
  }
}
