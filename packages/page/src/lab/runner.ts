import { signal, type Signal } from '@preact/signals'
import type { Experiment } from './scenarios.ts'
import type { Transcripts, Update } from './transcripts.ts'
// oxlint-disable-next-line import/default -- the build turns this import into the worker's URL
import workerUrl from './worker.ts?worker&url'

/** The interval between redraws while an experiment runs. */
const REDRAW_MS = 50
const NOT_LOADED = 'The lab could not download its code. Check that the server is running, and run again.'

/**
 * Runs experiments, each in a new worker with its own API servers. A run therefore cannot affect the user's server or a
 * later run, and even an endless loop can be stopped.
 */
export class Runner {
  readonly isRunning: Signal<boolean> = signal(false)
  readonly transcripts: Signal<Transcripts | undefined> = signal()
  /** Why the last run ended early. */
  readonly problem: Signal<string | undefined> = signal()
  /** The experiment that the transcripts and the problem belong to. */
  readonly experiment: Signal<Experiment | undefined> = signal()
  #finish: ((problem?: string) => void) | undefined

  start(experiment: Experiment): void {
    this.clear()
    this.experiment.value = experiment
    const transcripts: Transcripts = { plain: { events: [] }, session: { events: [] } }
    const draw = (): void => void (this.transcripts.value = { ...transcripts })
    const timer = setInterval(draw, REDRAW_MS)
    const worker = new Worker(workerUrl, { type: 'module' })
    const listening = new AbortController()
    const finish = (problem?: string): void => {
      listening.abort()
      worker.terminate()
      clearInterval(timer)
      for (const side of Object.values(transcripts)) {
        if (side.start !== undefined) side.end ??= performance.now() - side.start
      }
      draw()
      this.#finish = undefined
      this.problem.value = problem
      this.isRunning.value = false
    }
    const receive = ({ data }: MessageEvent<Update>): void => {
      if (data.kind === 'finished') finish(data.problem)
      else if (data.kind === 'started') transcripts[data.side].start = performance.now()
      else if (data.kind === 'ended') transcripts[data.side].end = data.at
      else transcripts[data.side].events[data.index] = data.event
    }
    const fail = (event: Event): void => {
      event.preventDefault()
      finish(event instanceof ErrorEvent ? event.message : NOT_LOADED)
    }
    worker.addEventListener('message', receive, { signal: listening.signal })
    worker.addEventListener('error', fail, { signal: listening.signal })
    worker.postMessage(experiment, [])
    this.#finish = finish
    this.isRunning.value = true
  }

  /** Ends the current run, if there is one, and keeps its transcripts. */
  stop(): void {
    this.#finish?.('Stopped.')
  }

  /** Ends the current run, and removes the results. */
  clear(): void {
    this.stop()
    this.experiment.value = undefined
    this.transcripts.value = undefined
    this.problem.value = undefined
  }
}
