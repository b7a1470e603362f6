import { signal, type Signal } from '@preact/signals'
import { fromLink, isChanged, shownOf, toLink, type Shown } from './link.ts'
import { Runner } from './runner.ts'
import type { Client, Experiment } from './scenarios.ts'

/** An experiment with the user's edits. */
interface Draft extends Shown {
  /** Stays the same through edits. The history entries that show this draft have it in their state. */
  readonly id: string
  /** Whether a link supplied changes that the user may not have read. */
  readonly isFromLink?: boolean
}

/** The state of a history entry. It outlives a reload, and no link can set it. */
type EntryState = Pick<Draft, 'id' | 'isFromLink'>

/** The lab's edits and results. They outlive its tab, and the URL always links to the shown experiment. */
export class LabState {
  readonly shown: Signal<Draft> = signal({ ...fromLink(''), id: newId() })
  readonly runner: Runner = new Runner()
  /** The last draft of each scenario that the user has left. */
  readonly #drafts = new Map<string, Draft>()
  /** The latest state of each draft that the user has left, by its id. */
  readonly #latest = new Map<string, Draft>()

  /** The URL's fragment for the shown experiment. */
  get fragment(): string {
    return `#lab${toLink(this.shown.peek())}`
  }

  /** Whether a reload would discard an edit. The URL restores only the shown experiment, and only in the lab's tab. */
  get hasEditsOutsideUrl(): boolean {
    const shown = this.shown.peek()
    const others = [...this.#drafts.values()].filter(({ scenario }) => scenario !== shown.scenario)
    return others.some(isChanged) || (isChanged(shown) && !location.hash.startsWith('#lab/'))
  }

  /**
   * Opens the experiment that the URL links to. A plain `#lab` returns to the last experiment.
   *
   * After Back or Forward, the URL can predate an edit, so the entry's draft takes precedence.
   */
  followUrl(): void {
    const [, link] = /^#lab(\/.*|)$/s.exec(location.hash) ?? []
    if (link === undefined) return
    const { id = newId(), isFromLink = true } = (history.state ?? {}) as Partial<EntryState>
    if (link === '' || id === this.shown.value.id) return this.edit({})
    const linked = fromLink(link)
    const latest = this.#latest.get(id)
    this.#switchTo(latest ?? { ...linked, id, isFromLink: isFromLink && isChanged(linked) })
    this.#saveEntry(latest && this.fragment)
  }

  edit(changes: Partial<Experiment>): void {
    const isEdited = changes.code !== undefined
    this.shown.value = { ...this.shown.value, ...changes, linkError: undefined, ...(isEdited && { isFromLink: false }) }
    this.#saveEntry(this.fragment)
  }

  /** Opens a scenario with its earlier edits. Edited code keeps the client that it was written for. */
  chooseScenario(scenario: string): void {
    const { client } = this.shown.value
    const draft = this.#drafts.get(scenario) ?? { ...shownOf(scenario, client), id: newId() }
    this.#switchTo(hasOwnCode(draft) ? draft : withClient(draft, client))
    this.edit({})
  }

  chooseClient(client: Client): void {
    this.#switchTo(withClient(this.shown.value, client))
    this.edit({})
  }

  /** Discards the edits of the shown scenario. */
  reset(): void {
    const { scenario, client, id } = this.shown.value
    this.#switchTo({ ...shownOf(scenario, client), id })
    this.edit({})
  }

  #saveEntry(url: string | undefined): void {
    const { id, isFromLink = false } = this.shown.value
    history.replaceState({ id, isFromLink } satisfies EntryState, '', url)
  }

  #switchTo(next: Draft): void {
    this.#drafts.set(this.shown.value.scenario, this.shown.value)
    this.#latest.set(this.shown.value.id, this.shown.value)
    this.runner.clear()
    this.shown.value = next
  }
}

/** History entries outlive a reload, so a counter would repeat their ids. */
function newId(): string {
  return Math.random().toString(36).slice(2)
}

function hasOwnCode({ scenario, client, code }: Draft): boolean {
  return code !== shownOf(scenario, client).code
}

/** Changes the client. Unedited code becomes that client's version, and every edit stays. */
function withClient(draft: Draft, client: Client): Draft {
  return { ...draft, client, code: hasOwnCode(draft) ? draft.code : shownOf(draft.scenario, client).code }
}
