import { isError, messageOf } from '@freshread/core/apiserver'
import type { JournalEntry } from '../control/journal.ts'
import { moments, requestTimeoutMs, type At, type Fate } from '../control/fault-points.ts'
import type { Event, Schedule } from '../control/schedule.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'
import { callCode } from './call-code.ts'
import { brokenConnection, hand, Life, type Arrival, type CodeCall } from './life.ts'
import type { Piece, Played } from './piece.ts'
import { Progress } from './progress.ts'
import type { Candidate, Search } from './search.ts'
import type { RememberedWorld } from './remembered-world.ts'
import { Story, tellAnswer } from './story.ts'
import { Trail } from './trail.ts'
import type { VirtualTime } from './virtual-time.ts'
import { isOfTimers, Way } from './way.ts'

/** What events of the other replica begin with. */
const replica = 'replica '

/** How often code is called that always finds something to do. */
const maxCalls = 20

/** How many requests a program makes in a run that is never done. */
const maxRequests = 1_000

/** How many timers can be late between two requests. */
const maxLate = 3

interface Served extends Arrival {
  readonly number: number
  /** How it is told. */
  readonly asked: string
  /** What it asks, as a number. */
  readonly asking: number
  readonly response: KubeResponse
  readonly entry: JournalEntry | undefined
  readonly fate: Fate | undefined
  readonly revision: number
}

/** Ends a run before its time. */
class Ended {
  readonly failure: Played['failure']

  constructor(failure?: Played['failure']) {
    this.failure = failure
  }
}

/** Plays one schedule: runs the code from the beginning, with its requests served one after the other. */
export class Play {
  readonly #piece: Piece
  readonly #world: RememberedWorld
  readonly #time: VirtualTime
  readonly #schedule: Schedule
  readonly #way: Way
  readonly #story = new Story()
  readonly #others: Map<string, () => unknown>
  /** All writes and what else changed the cluster. */
  readonly #trail = new Trail()
  #arrivals: Arrival[] = []
  #served: Served[] = []
  #open = 0
  readonly #requests: KubeRequest[] = []
  #happened = 0
  /** Requests before or by which something was written. */
  readonly #writes: number[] = []
  /** Since which request the replica hears of nothing; 0 where no read is answered by it. */
  readonly #parted: number
  #calm = false
  #life = new Life()
  /** Timers that were due since the last request while another one could fire first. */
  #crossings = 0
  /** Answers that are on their way for longer than others. */
  #slow = 0
  readonly #progress: Progress
  /** Whether another run has come this way, which was found out where nobody can end the run. */
  #isKnown = false

  /** @param search takes in what else can happen; without it the schedule is played to its end */
  constructor(piece: Piece, world: RememberedWorld, time: VirtualTime, candidate: Candidate, search?: Search) {
    const { schedule } = candidate
    this.#piece = piece
    this.#world = world
    this.#time = time
    this.#progress = new Progress(time)
    this.#schedule = schedule
    this.#way = new Way(candidate, search, time.isOutside)
    this.#others = new Map(Object.entries(piece.others).map(([name, act]) => [name, () => act(world.kube)]))
    this.#parted = Number(schedule.find(({ name }) => name.startsWith(replica))?.name.slice(replica.length) ?? 0)
  }

  async run(): Promise<Played> {
    await this.#world.begin(this.#parted > 0)
    // A cluster with a replica has drawn more numbers by now.
    this.#time.reseed()
    this.#time.timers.isLate = () => this.#isLate()
    try {
      for (let call = 0; call < maxCalls; call++) {
        const before = this.#writes.length
        const end = await this.#follow(this.#life)
        if (end === 'killed') {
          await this.#bury()
          this.#life = new Life()
        } else if (end === 'failed' || (end === 'returned' && this.#writes.length > before)) continue
        else if (this.#calm || !this.#world.frozen) break
        else await this.#becomeCalm()
      }
      if (this.#world.frozen) await this.#becomeCalm()
      this.#life.end()
      await this.#check('eventually')
    } catch (ended) {
      if (!(ended instanceof Ended)) throw ended
      const told = { story: this.#story, requests: this.#requests }
      return ended.failure === undefined ? { ...told, known: true } : { ...told, failure: ended.failure }
    } finally {
      await this.#bury()
    }
    return { story: this.#story, requests: this.#requests }
  }

  /** Nothing of a program outlives it: neither watches nor timers. What it still does, it does before others begin. */
  async #bury(): Promise<void> {
    this.#life.end()
    if (this.#world.openWatches > 0) this.#world.endWatches()
    await this.#time.settle(() => false)
    this.#time.timers.clear()
  }

  /** Nothing more happens: what is still wrong after this stays wrong. */
  async #becomeCalm(): Promise<void> {
    this.#calm = true
    this.#note(undefined, 'the caches hear of everything')
    await this.#world.happen('calm', () => this.#world.thaw())
  }

  /** Calls the code, or lets it go on, until it has nothing to do. */
  async #follow(life: Life): Promise<'returned' | 'failed' | 'idle' | 'killed'> {
    life.call ??= this.#call(life)
    this.#progress.note()
    for (;;) {
      if (this.#isKnown) throw new Ended()
      await this.#time.settle(() => this.#served.length > 0 || this.#arrivals.length > 0 || life.call!.over)
      const served = this.#served.shift()
      const arrival = served === undefined ? this.#arrivals.shift() : undefined
      if (served !== undefined) await this.#give(served)
      else if (arrival !== undefined) await this.#meet(arrival)
      else if (life.call.over && this.#slow === 0) {
        const { call } = life
        life.call = undefined
        if (!('error' in call)) return 'returned'
        this.#judge(call.error)
        return 'failed'
      } else if (this.#isIdle()) return 'idle'
      else {
        // Code outside may as well be busy: time passes only where the server could wait for it.
        if (this.#time.isOutside && this.#open === 0 && this.#world.openWatches === 0) continue
        await this.#world.leave()
        this.#time.pass()
        continue
      }
      if (life.over) return 'killed'
    }
  }

  #isIdle(): boolean {
    if (this.#requests.length >= maxRequests) return true
    const isAsking = this.#open + this.#slow > 0
    return this.#progress.idleMs >= this.#piece.patience + (isAsking ? requestTimeoutMs : 0)
  }

  #call(life: Life): CodeCall {
    if (!life.keeps && this.#open === 0 && this.#time.timers.size === 0 && this.#world.openWatches === 0) {
      life.trail = new Trail()
    }
    return callCode(this.#piece.run, life, {
      world: this.#world,
      schedule: this.#schedule,
      arrive: (request, isBreakable) => this.#arrive(life, request, isBreakable),
    })
  }

  /** An error is the code's own when nothing has happened to it; later it is called again, as controllers are. */
  #judge(error: unknown): void {
    const isAssertion = isError(error) && error.name.startsWith('AssertionError')
    if (isAssertion || this.#happened === 0) throw new Ended({ error, check: 'run' })
    this.#note(undefined, `the code throws: ${messageOf(error)}`)
  }

  /** @param isBreakable whether the code can take the request back */
  #arrive(life: Life, request: KubeRequest, isBreakable: boolean): Promise<KubeResponse> {
    return new Promise((resolve, reject) => {
      // Nobody hears a program that is dead.
      if (life.over) return
      this.#arrivals.push({ life, request, resolve, reject })
      if (!isBreakable) return
      request.signal.addEventListener('abort', () => reject(request.signal.reason as Error), { once: true })
    })
  }

  /** Lets happen what is due before this request, and has it served. */
  async #meet(arrival: Arrival): Promise<void> {
    const { life, request } = arrival
    const number = this.#requests.push(request)
    this.#crossings = 0
    const { info, told: asked } = this.#world.notes.of(request)
    const at: At = {
      request,
      info,
      world: this.#world,
      before: life.requests++,
      others: this.#others,
      missable: this.#parted > 0 ? [this.#parted] : this.#writes,
      nextTimer: this.#time.timers.next,
    }
    if (number === this.#parted) await this.#world.happen('part', () => this.#world.part())
    const asking = new Trail().add(`${request.method} ${request.path}?${request.query}`).add(request.body ?? '').value
    life.trail.count(asking)
    this.#look(at, number, life)

    let fate: Fate | undefined
    for (const event of this.#schedule) {
      if (event.request === number && !isOfTimers(event)) fate = (await this.#happen(event, at, asking)) ?? fate
    }
    if (fate !== undefined && 'killed' in fate) return life.end()
    if (fate !== undefined && 'broken' in fate && fate.broken === 'before') {
      this.#note(number, asked, 'no answer')
      return arrival.reject(brokenConnection())
    }
    await this.#serve(arrival, number, asked, asking, fate)
  }

  /** Takes note of what else could happen here, and ends the run when all that is to come has been seen. */
  #look(at: At, number: number, life: Life): void {
    const seen = life.trail.value
    this.#way.compare(number, '', seen, () => `was ${at.request.method} ${at.request.path}`)
    if (!this.#way.isOpenAt(number)) return
    const who = this.#way.reach(this.#state(seen, ''), number, '')
    if (who === 'another') throw new Ended()
    if (who === 'itself' || !this.#canMore(number)) return
    for (const [name, moment] of this.#piece.possible) {
      if (!moment.possible(at)) continue
      for (const way of moment.ways?.(at) ?? ['']) this.#way.offer(seen, way === '' ? name : `${name} ${way}`)
    }
  }

  /** Stands for all that decides how the run goes on. */
  #state(seen: number, timer: string): number {
    return new Trail()
      .count(Number(this.#calm), this.#parted, this.#time.elapsed, seen)
      .count(this.#world.written ?? this.#trail.value)
      .add(`${this.#world.state()} ${[...this.#others.keys()].join()} ${timer}`).value
  }

  /** Whether more can happen before a request. */
  #canMore(request: number): boolean {
    return !this.#calm && request <= this.#piece.upTo
  }

  /** Whether a timer of the code fires later than it is due, after another one. */
  #isLate(): boolean {
    const request = this.#requests.length + 1
    const name = ++this.#crossings === 1 ? 'late' : `late ${this.#crossings}`
    const { trail } = this.#life
    const seen = trail.value
    this.#way.compare(request, name, seen, () => 'came')
    const isLate = this.#schedule.some((event) => event.request === request && event.name === name)
    if (isLate) {
      this.#happened++
      this.#note(request, moments['late']!.tells)
      // The order of its timers is part of what the code knows.
      trail.add(name)
    } else if (this.#way.isOpenAt(request) && this.#crossings <= maxLate) {
      const who = this.#way.reach(this.#state(seen, name), request, name)
      this.#isKnown ||= who === 'another'
      const isPossible = this.#canMore(request) && this.#piece.possible.some(([possible]) => possible === 'late')
      if (who === 'nobody' && isPossible) this.#way.offer(seen, name)
    }
    return isLate
  }

  async #happen({ name, request }: Event, at: At, asking: number): Promise<Fate | undefined> {
    const [kind = '', ...rest] = name.split(' ')
    const way = rest.join(' ')
    const moment = Object.hasOwn(moments, kind) ? moments[kind] : undefined
    if (moment === undefined || (kind === 'other' && !this.#others.has(way))) {
      throw new TypeError(`explore: nothing is called '${name}'`)
    }
    this.#happened++
    this.#progress.noteEvent()
    this.#note(request, way === '' ? moment.tells : `${moment.tells}: ${way}`)
    const before = this.#world.revision
    const { happen } = moment
    if (happen !== undefined) {
      const where = kind === 'conflict' ? ` ${asking}` : ''
      // Others do what they do to more than the cluster.
      await this.#world.happen(name + where, () => happen(at, way), kind === 'other')
    }
    if (kind === 'other') this.#others.delete(way)
    if (this.#world.revision !== before) {
      this.#trail.add(`${request} ${name}`)
      this.#noteWrite(request)
      await this.#check('always')
    }
    return moment.fate && this.#world.decide(`${name} ${asking}`, () => moment.fate!(at, way))
  }

  async #serve(arrival: Arrival, number: number, asked: string, asking: number, fate: Fate | undefined): Promise<void> {
    const { revision } = this.#world
    const by = fate !== undefined && 'by' in fate ? fate.by : 'server'
    const request = fate !== undefined && 'request' in fate ? fate.request : arrival.request
    const { coming, entry } =
      fate !== undefined && 'answer' in fate
        ? { coming: Promise.resolve(fate.answer), entry: undefined }
        : await this.#world.ask(request, by)
    this.#open++
    void coming.then((response) => {
      this.#open--
      this.#served.push({ ...arrival, number, asked, asking, response, entry, fate, revision })
    })
  }

  /** Takes note of an answer, and hands it to the code. */
  async #give(served: Served): Promise<void> {
    const { life, request, reject, number, asked, asking, response, entry, fate, revision } = served
    const now = this.#world.revision
    // The server writes now and then, too.
    const hasWritten = now !== revision && request.method !== 'GET'
    this.#progress.noteAnswer(request, response.status, hasWritten)
    const answer = entry === undefined ? String(response.status) : tellAnswer(entry, now)
    const shown = entry?.givenResourceVersion === undefined ? undefined : Number(entry.givenResourceVersion)
    const isLost = fate !== undefined && 'broken' in fate
    const laterMs = fate !== undefined && 'laterMs' in fate ? fate.laterMs : 0
    const end = isLost ? ', which the code does not hear' : laterMs > 0 ? ', which comes later' : ''
    this.#note(number, asked, answer + end, shown)
    if (hasWritten) {
      this.#noteWrite(number)
      this.#trail.count(asking)
      await this.#check('always')
    }
    if (isLost) return reject(brokenConnection())
    if (laterMs === 0) return hand(served, response)
    this.#slow++
    this.#time.after(laterMs, () => {
      this.#slow--
      if (life.over || request.signal.aborted) return
      this.#note(undefined, `the answer to request ${number} comes`)
      life.trail.add(`slow ${number}`)
      hand(served, response)
    })
  }

  #noteWrite(number: number): void {
    if (this.#writes.at(-1) !== number) this.#writes.push(number)
  }

  async #check(check: 'always' | 'eventually'): Promise<void> {
    const judge = this.#piece[check]
    if (judge === undefined) return
    try {
      await this.#world.show(judge)
    } catch (error) {
      throw new Ended({ error, check })
    }
  }

  #note(request: number | undefined, text: string, answer?: string, shown?: number): void {
    const line = { request, time: this.#time.elapsed, text, revision: this.#world.revision, shown }
    this.#story.lines.push(answer === undefined ? line : { ...line, answer })
  }
}
