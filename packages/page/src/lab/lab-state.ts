import { signal, type Signal } from '@preact/signals'
import { fromLink, isChanged, shownOf, toLink, type Shown } from './link.ts'
import { Runner } from './runner.ts'
import type { Client, Experiment } from './scenarios.ts'

/** An experiment with the user's edits. */
interface Draft extends Shown {
  /** Whether a link supplied changes that the user may not have read. */
  readonly isFromLink?: boolean
}

/** The lab's edits and results. They outlive its tab, and the URL always links to the shown experiment. */
export class LabState {
  readonly shown: Signal<Draft> = signal(fromLink(''))
  readonly runner: Runner = new Runner()
  /** The last draft of each scenario that the user has left. */
  readonly #drafts = new Map<string, Draft>()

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

  /** Opens the experiment that the URL links to. A plain `#lab` returns to the last experiment. */
  followUrl(): void {
    const [, link] = /^#lab(\/.*|)$/s.exec(location.hash) ?? []
    if (link === undefined) return
    if (link === '' || location.hash === this.fragment) return this.edit({})
    const linked = fromLink(link)
    this.#switchTo({ ...linked, isFromLink: isChanged(linked) })
  }

  edit(changes: Partial<Experiment>): void {
    const isEdited = changes.code !== undefined
    this.shown.value = { ...this.shown.value, ...changes, linkError: undefined, ...(isEdited && { isFromLink: false }) }
    history.replaceState(null, '', this.fragment)
  }

  /** Opens a scenario with its earlier edits. Edited code keeps the client that it was written for. */
  chooseScenario(scenario: string): void {
    const { client } = this.shown.value
    const draft = this.#drafts.get(scenario) ?? shownOf(scenario, client)
    this.#switchTo(hasOwnCode(draft) ? draft : withClient(draft, client))
    this.edit({})
  }

  chooseClient(client: Client): void {
    this.#switchTo(withClient(this.shown.value, client))
    this.edit({})
  }

  /** Discards the edits of the shown scenario. */
  reset(): void {
    const { scenario, client } = this.shown.value
    this.#switchTo(shownOf(scenario, client))
    this.edit({})
  }

  #switchTo(next: Draft): void {
    this.#drafts.set(this.shown.value.scenario, this.shown.value)
    this.runner.clear()
    this.shown.value = next
  }
}

function hasOwnCode({ scenario, client, code }: Draft): boolean {
  return code !== shownOf(scenario, client).code
}

/** Changes the client. Unedited code becomes that client's version, and every edit stays. */
function withClient(draft: Draft, client: Client): Draft {
  return { ...draft, client, code: hasOwnCode(draft) ? draft.code : shownOf(draft.scenario, client).code }
}
