import type { KubeObject } from '../../protocol/kube-types.ts'
import type { Informer } from '../informer.ts'

/**
 * Called for each informer of a view. Returns a function that is called when the view no longer uses the informer.
 *
 * @param isOptional the rest of the view works even if the server refuses this informer
 */
export type InformerListener = (informer: Informer, isOptional: boolean) => () => void

export type ChangeListener<T = KubeObject> = (object: T | undefined, before: T | undefined) => void

const ACCEPTS_SHARED_PARTS = Symbol.for('freshread.acceptsSharedParts')

/**
 * Marks an `onChange` listener as internal. Adding a listener normally turns off the view's deduplication of nested
 * values. A marked listener leaves it on, so it must copy each object before application code sees it.
 */
export function acceptingSharedParts<T>(listener: ChangeListener<T>): ChangeListener<T> {
  const marked: ChangeListener<T> = (object, before) => listener(object, before)
  return Object.assign(marked, { [ACCEPTS_SHARED_PARTS]: true })
}

export function acceptsSharedParts(listener: object): boolean {
  return ACCEPTS_SHARED_PARTS in listener
}

/** Gives a controller the informers behind a view, for their errors and their progress. Not public. */
export interface ViewOfInformers {
  /** Keeps the view running, and calls `attach` for each informer that it uses, now or later. Returns a disposer. */
  followInformers(attach: InformerListener): () => void
}
