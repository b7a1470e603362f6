import { actorOf, splitEvent, type Event } from '../../control/faults/schedule.ts'
import type { Candidate } from './search.ts'

/** Faults that can make a program miss a change to the cluster. */
const BLINDING_FAULTS: ReadonlySet<string> = new Set(['crash', 'stale', 'restart', 'watchEnd'])

const isFault = (event: Event): boolean => actorOf(event) === undefined

/**
 * Decides which fault schedule to try next. At most `limit` schedules are tried, so the order matters only if there are
 * more than that.
 */
export class CandidateQueue {
  readonly #limit: number
  readonly #random: () => number
  readonly #prefersWrites: boolean
  /**
   * High-priority fault schedules. {@link classify} groups similar schedules, and gives each group a rank, which is the
   * index into this array. Only the first schedule of each group is stored here.
   */
  readonly #guided: Candidate[][] = []
  readonly #guidedClasses = new Set<string>()
  readonly #singleAtWrite: Candidate[] = []
  readonly #single: Candidate[] = []
  readonly #longer: Candidate[] = []
  readonly #atRenewal: Candidate[] = []
  #taken = 0
  #left = 0

  /**
   * @param prefersWrites if true, single faults are tried at writes before they are tried at reads. Otherwise faults at
   * discovery and watch requests could use up `limit`.
   */
  constructor(limit: number, random: () => number, prefersWrites: boolean) {
    this.#limit = limit
    this.#random = random
    this.#prefersWrites = prefersWrites
  }

  get left(): number {
    return this.#left
  }

  add(candidate: Candidate): void {
    this.#left++
    this.#laneOf(candidate).push(candidate)
  }

  /** Returns undefined when the queue is empty or the limit is reached. */
  take(): Candidate | undefined {
    if (this.#left === 0 || this.#taken === this.#limit) return undefined
    const isFirstHalf = this.#taken < this.#limit / 2
    const guided = this.#guided.find((lane) => lane?.length > 0) ?? []
    const first = [isFirstHalf ? guided : [], this.#singleAtWrite, this.#single].find(({ length }) => length > 0)
    const inTurn = [guided, this.#longer, this.#atRenewal].filter(({ length }) => length > 0)
    const lane = first ?? inTurn[this.#taken % inTurn.length]!
    if (lane === this.#longer && !isFirstHalf && this.#left > this.#limit - this.#taken) {
      const index = Math.floor(this.#random() * lane.length)
      ;[lane[0], lane[index]] = [lane[index]!, lane[0]!]
    }
    this.#taken++
    this.#left--
    return lane.shift()
  }

  #laneOf(candidate: Candidate): Candidate[] {
    const site = candidate.sites.at(-1)
    if (site === undefined) return this.#single
    const guide = classify(candidate)
    if (guide !== undefined && !this.#guidedClasses.has(guide.name)) {
      this.#guidedClasses.add(guide.name)
      return (this.#guided[guide.rank] ??= [])
    }
    if (site.isRenewal) return this.#atRenewal
    if (candidate.schedule.length > 1) return this.#longer
    return site.isWrite && this.#prefersWrites ? this.#singleAtWrite : this.#single
  }
}

/**
 * The kinds of fault schedule that get priority, highest first. Schedules with fewer entries run earlier, so this
 * order only breaks ties. An actor is another simulated client, defined in the option `others`. Each fault and each
 * action of an actor is one entry.
 */
const SHAPES = ['fault at write', 'fault at read', 'actors only', 'fault then actor'] as const

/**
 * Groups fault schedules that probably test the same thing. For example, a controller usually cleans up in the same
 * way no matter when another client deletes its object.
 *
 * Returns the group's name and rank. Lower ranks run first. Returns undefined if the schedule gets no priority.
 */
function classify({ schedule, sites }: Candidate): { readonly name: string; readonly rank: number } | undefined {
  const faults = schedule.filter(isFault)
  if (faults.length > 1) return undefined
  const [fault] = faults
  const site = sites.at(-1)!
  const classOf = (shape: (typeof SHAPES)[number], ...traits: unknown[]) => ({
    name: JSON.stringify([schedule.map((event) => actorOf(event) ?? event.name), site.followsNoOpActor, traits]),
    // Lower the priority if another client's action left the cluster unchanged. Such an action matters only if it has
    // effects outside the cluster.
    rank: (schedule.length + (site.followsNoOpActor ? 2 : 0)) * SHAPES.length + SHAPES.indexOf(shape),
  })
  if (fault === undefined) return classOf('actors only', site.key, site.phases)
  if (fault === schedule.at(-1)) {
    if (!site.isCausedByActor) return undefined
    return classOf(site.isWrite ? 'fault at write' : 'fault at read', site.key, site.phases.at(-1))
  }
  if (schedule.length > 2 || !BLINDING_FAULTS.has(splitEvent(fault).kind)) return undefined
  return classOf('fault then actor', sites[0]!.phases, site.phases)
}
