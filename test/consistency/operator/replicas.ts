import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Checker } from './checker.ts'
import type { Cluster } from './cluster.ts'
import { GUIDE, bundle } from './guide.ts'
import { Pod } from './pod.ts'

const PROGRAMS = {
  guide: join(GUIDE, 'main.ts'),
  variant: fileURLToPath(new URL('variant.ts', import.meta.url)),
  'many-keys': fileURLToPath(new URL('many-keys.ts', import.meta.url)),
}
/** The operators that reconcile Websites. */
const OPERATORS = ['guide', 'variant'] as const

type Program = keyof typeof PROGRAMS

/** Starts and deletes the pods, and connects them to the checker. */
export class Replicas {
  /** The number of shards, if any. With shards, variant.ts also runs the guide's controller. */
  readonly shards: number | undefined
  readonly #cluster: Cluster
  readonly #checker: Checker
  readonly #pods = new Map<Pod, Program>()
  #started = 0

  constructor(cluster: Cluster, checker: Checker, shards: number | undefined) {
    this.#cluster = cluster
    this.#checker = checker
    this.shards = shards
  }

  build(): void {
    for (const [program, entry] of Object.entries(PROGRAMS)) bundle(entry, this.#bundleOf(program))
  }

  /** The pods of one program, or all pods. */
  pods(program?: Program): Pod[] {
    return [...this.#pods.keys()].filter((pod) => !program || this.#pods.get(pod) === program)
  }

  /** The pod that has printed a line about a key. */
  printerOf(what: string, key: string | undefined): Pod | undefined {
    return this.pods().find((pod) => pod.printed(what, key).length > 0)
  }

  /**
   * Whether the running pods of variant.ts hold all its Leases. After a kill, the dead pod's Leases must expire first.
   */
  async coverEveryKey(): Promise<boolean> {
    const held = new Set((await Promise.all(this.pods('variant').map((pod) => pod.leases()))).flat())
    // There is one Lease per shard, plus the operator's main Lease.
    return held.size > (this.shards ?? 0)
  }

  /** Starts pods until each operator has its usual number. */
  replenish(): void {
    const wanted = this.shards ? { guide: 0, variant: 3 } : { guide: 2, variant: 2 }
    for (const operator of OPERATORS) while (this.pods(operator).length < wanted[operator]) this.start(operator)
  }

  start(program: Program, env: Readonly<Record<string, string>> = {}): Pod {
    const name = `${program}-${++this.#started}`
    const { server, token, caFile } = this.#cluster
    // variant.ts needs these variables for the client that it creates without `connect()`.
    const access = { SERVER: server.secureBase, TOKEN: token, NODE_EXTRA_CA_CERTS: caFile }
    const pod = new Pod(this.#cluster, {
      name,
      slot: [0, 1, 2, 3].find((free) => this.pods().every(({ slot }) => slot !== free))!,
      bundle: this.#bundleOf(program),
      env: { SHARDS: String(this.shards ?? ''), ...access, ...env },
      onLine: (line) => this.#checker.onLine(name, line),
      onExit: () => this.#checker.onExit(name),
      onAlarm: (message) => {
        this.#raiseAlarm(program)
        this.#checker.noteOnce(`${name} ${message}`)
      },
    })
    this.#pods.set(pod, program)
    return pod
  }

  async delete(pods: readonly Pod[], signal: NodeJS.Signals): Promise<void> {
    await Promise.all(pods.map((pod) => pod.delete(signal)))
    for (const pod of pods) this.#pods.delete(pod)
  }

  /** Raises an alarm for each operator that has no ready replica. A single unready replica may just be starting. */
  async checkReadiness(): Promise<void> {
    for (const operator of OPERATORS) {
      const areReady = await Promise.all(this.pods(operator).map((pod) => pod.isReady()))
      if (areReady.length > 0 && !areReady.includes(true)) this.#raiseAlarm(operator)
    }
  }

  /** Picks one pod of each operator, preferably a Lease holder. `draw` is a random number from 0 to 1. */
  async chooseVictims(draw: number): Promise<Pod[]> {
    const victims: Pod[] = []
    for (const operator of OPERATORS) {
      const pods = this.pods(operator)
      const leases = await Promise.all(pods.map((pod) => pod.leases()))
      const working = pods.filter((_, index) => leases[index]!.length > 0)
      const candidates = working.length > 0 ? working : pods
      if (candidates.length > 0) victims.push(candidates[Math.floor(draw * candidates.length)]!)
    }
    return victims
  }

  #raiseAlarm(program: Program): void {
    if (program === 'many-keys') return
    for (const actor of this.shards ? OPERATORS : [program]) this.#checker.onAlarm(actor)
  }

  #bundleOf(program: string): string {
    return join(this.#cluster.folder, `${program}.mjs`)
  }
}
