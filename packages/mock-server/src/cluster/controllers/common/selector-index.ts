import type { Informer } from '@freshread/client'
import { keyOf, type ApiObject, type LabelSelector } from '../../framework/objects.ts'
import { matchesSelector } from '../../../apiserver/resources/label-selector.ts'
import { ObjectIndex } from './object-index.ts'

/**
 * Finds label selector matches without scanning a whole namespace. A source is an object with a selector, such as a
 * Service. A target is an object that can be selected, such as a pod.
 */
export class SelectorIndex<Source extends ApiObject, Target extends ApiObject> {
  readonly #selectorOf: (source: Source) => LabelSelector | undefined
  readonly #sources: ObjectIndex<Source>
  readonly #targets: ObjectIndex<Target>

  constructor(
    sources: Informer<Source>,
    selectorOf: (source: Source) => LabelSelector | undefined,
    targets: Informer<Target>,
    isCandidate: (target: Target) => boolean = () => true,
  ) {
    this.#selectorOf = selectorOf
    // A matching target has all of the selector's `matchLabels`, so it is enough to index the source by one of these
    // labels.
    this.#sources = new ObjectIndex(sources, (source) => terms(source, selectorOf(source)?.matchLabels).slice(-1))
    this.#targets = new ObjectIndex(targets, (target) =>
      isCandidate(target) ? terms(target, target.metadata.labels) : [],
    )
  }

  targetsOf(source: Source): Target[] {
    const selector = this.#selectorOf(source)
    if (!selector) return []
    const rarest = terms(source, selector.matchLabels).reduce((a, b) =>
      this.#targets.count(a) <= this.#targets.count(b) ? a : b,
    )
    return this.#targets.get(rarest).filter((target) => this.selects(source, target))
  }

  sourceKeysOf(target: Target): string[] {
    return terms(target, target.metadata.labels)
      .flatMap((term) => this.#sources.get(term))
      .filter((source) => this.selects(source, target))
      .map(keyOf)
  }

  selects(source: Source, target: Target): boolean {
    const selector = this.#selectorOf(source)
    return selector !== undefined && matchesSelector(selector, target.metadata.labels ?? {})
  }
}

/** Returns an object's index keys. The first is its namespace, and each label adds one in the form `namespace/key=value`. */
function terms({ metadata: { namespace = '' } }: ApiObject, labels: Record<string, string> = {}): string[] {
  return [namespace, ...Object.entries(labels).map(([key, value]) => `${namespace}/${key}=${value}`)]
}
