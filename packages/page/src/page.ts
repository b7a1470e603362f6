import type { ReportedEntry } from '@freshread/mock-server'
import { computed, signal, type ReadonlySignal, type Signal } from '@preact/signals'
import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Cluster } from './cluster.ts'
import { Live } from './live.ts'
import { sendSamples } from './sample-requests.ts'
import { isRead } from './served.ts'

/** State shared by all components: the server's client, its live state, and the user's selection. */
export class Page {
  readonly cluster: Cluster
  readonly live: Live = new Live()
  /** The id of the panel that is open. */
  readonly panel: Signal<string> = signal(linkedPanel())
  /** The selected request, shared by the timeline and the journal. */
  readonly request: Signal<ReportedEntry | undefined> = signal()
  /** The last error message, shown in the header. */
  readonly problem: Signal<string | undefined> = signal()

  /** Stops the sample requests. It is `undefined` unless they are running. */
  readonly samples: Signal<(() => void) | undefined> = signal()
  /** Whether there is no read to show and none is coming, so that the page offers the first steps. */
  readonly isUnused: ReadonlySignal<boolean> = computed(
    () => !this.live.journal.value.some(isRead) && !this.samples.value,
  )

  constructor(cluster: Cluster) {
    this.cluster = cluster
    addEventListener('hashchange', () => (this.panel.value = linkedPanel()))
    // An error from before or during an outage does not describe the server that has come back.
    this.live.isConnected.subscribe((isConnected) => {
      if (isConnected) this.problem.value = undefined
    })
  }

  /** Starts or stops the sample requests. */
  toggleSamples(): void {
    const end = this.samples.value
    end?.()
    this.samples.value = end === undefined ? sendSamples(this.cluster) : undefined
  }

  /** Opens a panel, as its tab does. The browser's Back button returns to the previous one. */
  open(panel: string): void {
    if (panel === this.panel.value) return
    history.pushState(null, '', `#${panel}`)
    this.panel.value = panel
  }

  /** Runs a user action, and shows its error in the header if it fails. */
  readonly run = async (action: () => Promise<unknown>): Promise<void> => {
    try {
      this.problem.value = undefined
      await action()
    } catch (error) {
      this.problem.value = (error as Error).message
    }
  }

  /** Runs a control operation. */
  control(operation: string, args?: Readonly<Record<string, unknown>>): Promise<void> {
    return this.run(() => this.cluster.control(operation, args))
  }
}

/** The id of the panel that the URL's fragment names. */
function linkedPanel(): string {
  return location.hash.slice(1).split('/')[0]!
}

const Context = createContext<Page | undefined>(undefined)

/** Provides the {@link Page} to descendant components. */
export const PageProvider: typeof Context.Provider = Context.Provider

/** The page that a component is part of. */
export function usePage(): Page {
  return useContext(Context)!
}
