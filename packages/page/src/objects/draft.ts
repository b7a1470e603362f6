import {
  EditConflictError,
  mayHaveBeenApplied,
  type KubeClient,
  type KubeObject,
  type ResourceClient,
} from '@freshread/client'
import { formatManifests, parseManifests } from '@freshread/client/yaml'
import { batch, signal, type Signal } from '@preact/signals'
import type { Cluster } from '../cluster.ts'
import { confirmUnload } from '../ui/confirm-unload.ts'
import { clientOf, findStored, reasonOf, resourceIn } from './client.ts'
import { describeConflict, type FieldDiff } from './conflict.ts'
import { Creation, describeCreated } from './creation.ts'
import { isReplaced } from './replacement.ts'
import { keyOf, namedOf, type ListedResource, type Named } from './resources.ts'
import { overwrite, saveText } from './save-text.ts'
import { templateOf } from './templates.ts'

/** The result of a draft's last action. */
export interface Outcome {
  readonly text: string
  readonly isBad?: boolean
  readonly conflict?: EditConflictError | undefined
  readonly diffs?: readonly FieldDiff[]
}

const PROGRESS = { load: 'Loading…', save: 'Saving…', create: 'Creating…', delete: 'Deleting…' } as const

/** The drafts with unsaved text. They are kept here, so that they outlive a change of row, resource or tab. */
export const unsaved: Signal<readonly Draft[]> = signal([])

confirmUnload(() => unsaved.value.length > 0)

let lastId = 0

/**
 * The editor's text for one object, or for new objects, and the actions on it. One action runs at a time.
 *
 * `original` never follows the server by itself. If it did, a pasted manifest would undo changes that the user has not seen.
 */
export class Draft {
  readonly id: number = ++lastId
  readonly resource: ListedResource
  /** The object that is edited, or `undefined` while creating objects. */
  readonly object: Named | undefined
  /** The version that the text started from. */
  readonly original: Signal<KubeObject | undefined> = signal()
  readonly text: Signal<string> = signal('')
  /** Describes the action that is running. */
  readonly progress: Signal<string | undefined> = signal()
  readonly outcome: Signal<Outcome | undefined> = signal()
  readonly #cluster: Cluster
  readonly #creation: Creation
  #savedText = ''
  /** The texts since `original` whose saves have an unknown result. */
  #unconfirmed: string[] = []
  /** The server on which the object was last seen. */
  #serverId: string | undefined

  /** Returns the object's unsaved draft, or else starts one. */
  static open(cluster: Cluster, resource: ListedResource, object?: Named): Draft {
    const kept = unsaved.value.find((each) => each.isOf(resource, object))
    if (kept) return kept
    const draft = new Draft(cluster, resource, object)
    void draft.reload()
    return draft
  }

  private constructor(cluster: Cluster, resource: ListedResource, object: Named | undefined) {
    this.#cluster = cluster
    this.#serverId = cluster.info?.serverId
    this.#creation = new Creation(cluster, object?.namespace || 'default')
    this.resource = resource
    this.object = object
  }

  /** Such as `ConfigMap default/settings`. */
  get label(): string {
    return this.object ? `${this.resource.kind} ${keyOf(this.object)}` : `New ${this.resource.kind}`
  }

  get isBusy(): boolean {
    return this.progress.value !== undefined
  }

  /** False until the object's first read succeeds. */
  get isLoaded(): boolean {
    return this.object === undefined || this.original.value !== undefined
  }

  get isUnsaved(): boolean {
    return this.text.value !== this.#savedText
  }

  /** Whether the server has restarted since it last had the object. */
  get predatesRestart(): boolean {
    return this.#serverId !== this.#cluster.info?.serverId
  }

  /** Reads the object from storage. Returns `null` if it does not exist, and `undefined` while creating objects. */
  async findStored(): Promise<KubeObject | null | undefined> {
    const serverId = this.#cluster.info?.serverId
    const stored = this.object && (await findStored(this.#cluster, this.resource, this.object))
    const original = this.original.peek()
    if (stored && !(original && isReplaced(original, stored))) this.#serverId = serverId
    return stored
  }

  isOf(resource: ListedResource, object: Named | undefined): boolean {
    return resource.name === this.resource.name && (object && keyOf(object)) === (this.object && keyOf(this.object))
  }

  edit(text: string): void {
    if (text === this.text.value) return
    batch(() => {
      this.#setText(text)
      // Overwrite would save the text from before this edit. The conflict's values stay in view.
      const last = this.outcome.value
      if (last?.conflict) this.outcome.value = { ...last, conflict: undefined }
    })
  }

  /** Discards the text, and reads the object again. */
  async reload(): Promise<void> {
    await this.#run('load', async () => {
      this.#start(this.object ? this.#savedText : templateOf(this.resource))
      const stored = await this.findStored()
      if (stored) this.#show(stored)
    })
  }

  /** Saves the text or, with a conflict from `outcome`, the user's side of that conflict. */
  async save(conflict?: EditConflictError): Promise<void> {
    await this.#run('save', async (kube, report) => {
      const resource = this.#resourceIn(kube)
      const text = this.text.value
      const saving = conflict
        ? overwrite(this.#cluster, resource, conflict)
        : saveText(this.#cluster, resource, this.original.value!, text, this.#unconfirmed)
      const { stored, summary } = await saving.catch((error: unknown) => {
        if (!(error instanceof EditConflictError) && mayHaveBeenApplied(error)) this.#unconfirmed.push(text)
        throw error
      })
      this.#show(stored)
      report(...summary)
    })
  }

  /** Creates the text's objects, or restores a removed one. Returns a draft of the first one, unless that fails. */
  async create(): Promise<Draft | undefined> {
    const first = await this.#run('create', async (kube, report) => {
      const created = await this.#creation.run(kube, this.text.value)
      this.#start(this.object ? this.text.value : templateOf(this.resource))
      report(describeCreated(created))
      return created[0]
    })
    if (first === undefined) return undefined
    const draft = new Draft(this.#cluster, first.resource, namedOf(first.object))
    draft.#show(first.object)
    draft.outcome.value = this.outcome.value
    return draft
  }

  /**
   * Deletes the object that is shown, and never a successor with its name. It discards the unsaved text. Returns true if
   * the object is gone already.
   */
  async delete(): Promise<boolean | undefined> {
    return this.#run('delete', async (kube) => {
      const uid = this.original.value!.metadata!.uid!
      await this.#resourceIn(kube).delete(this.object!.name, { preconditions: { uid } })
      this.#start(this.#savedText)
      const stored = await this.findStored()
      if (stored?.metadata!.uid !== uid) return true
      this.#show(stored)
      return false
    })
  }

  /** Runs an action unless another is running, and sets `outcome` to its reports and warnings, or to its error. */
  async #run<T>(
    verb: keyof typeof PROGRESS,
    action: (kube: KubeClient, report: (...lines: string[]) => void) => Promise<T>,
  ): Promise<T | undefined> {
    if (this.isBusy) return undefined
    this.progress.value = PROGRESS[verb]
    this.outcome.value = undefined
    const lines: string[] = []
    const kube = clientOf(this.#cluster, (warning) => lines.push(warning))
    try {
      const result = await action(kube, (...reported) => lines.unshift(...reported))
      // A report and a warning can both say that the status was ignored.
      this.outcome.value = { text: [...new Set(lines)].join('\n') }
      return result
    } catch (error) {
      const conflict = error instanceof EditConflictError ? error : undefined
      const sent = (): KubeObject | undefined => parseManifests(this.text.value)[0]
      const { text, diffs } = conflict ? describeConflict(conflict) : { text: reasonOf(error, sent), diffs: [] }
      this.outcome.value = { text: `Could not ${verb}: ${text}`, isBad: true, conflict, diffs }
      return undefined
    } finally {
      this.progress.value = undefined
    }
  }

  #resourceIn(kube: KubeClient): ResourceClient {
    return resourceIn(kube, this.resource, this.object!.namespace)
  }

  #show(stored: KubeObject): void {
    // The field would dominate the YAML, and `mergeEdit` keeps its current value.
    Reflect.deleteProperty(stored.metadata!, 'managedFields')
    this.original.value = stored
    this.#serverId = this.#cluster.info?.serverId
    this.#unconfirmed = []
    this.#start(formatManifests([stored]))
  }

  #start(text: string): void {
    this.#savedText = text
    this.#setText(text)
  }

  #setText(text: string): void {
    this.text.value = text
    if (this.isUnsaved === unsaved.value.includes(this)) return
    unsaved.value = this.isUnsaved ? [...unsaved.value, this] : unsaved.value.filter((each) => each !== this)
  }
}
