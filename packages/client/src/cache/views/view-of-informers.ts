import type { KubeObject } from '../../protocol/kube-types.ts'
import type { Informer } from '../informer.ts'

/**
 * Returns a function that is called when the view no longer uses the informer.
 *
 * @param isOptional the rest of the view works even if the server refuses this informer
 */
export type InformerListener = (informer: Informer, isOptional: boolean) => () => void

export type ChangeListener<T = KubeObject> = (object: T | undefined, before: T | undefined) => void

/** Gives a controller the informers behind a view, for their errors and their progress. Not public. */
export interface ViewOfInformers<T = KubeObject> {
  /** Like `onChange`, but unless `isForCaller` is set, the objects may share parts and the view stays compact. */
  followChanges(listener: ChangeListener<T>, isForCaller?: boolean): () => void
  /** Keeps the view running, and calls `attach` for each informer that it uses, now or later. Returns a disposer. */
  followInformers(attach: InformerListener): () => void
}
