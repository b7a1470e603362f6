import { deepEqual } from '@freshread/core/apiserver'
import { onceForEach } from '../../../lib/memoize.ts'
import type { Atom } from './atom.ts'
import { compareTyped, type Comparison } from './compare.ts'
import { ConflictsError } from './conflict.ts'
import { FieldSet } from './field-set.ts'
import type { ManagedSets } from './managers.ts'
import { mergeTyped } from './merge-typed.ts'
import { ensureNamedFieldsAreMembers, reconcileWithSchema, removeItems } from './remove-items.ts'
import { toFieldSet } from './to-field-set.ts'
import { TypedErrors } from './typed-value.ts'

/** An object with its API version and its type in that version. */
export interface Versioned {
  readonly value: unknown
  readonly apiVersion: string
  readonly atom: Atom
}

/** Memoizes {@link reconcileWithSchema}, which leaves most sets unchanged. */
const reconciledWith = onceForEach((atom: Atom) => onceForEach((set: FieldSet) => reconcileWithSchema(set, atom)))

export interface UpdaterOptions {
  /** Converts an object to another version; `undefined` if that version does not exist. */
  readonly convert: (object: Versioned, apiVersion: string) => Versioned | undefined
  /** Removes the fields that this write cannot change, because the server resets them. */
  readonly filter: (set: FieldSet) => FieldSet
}

/**
 * Tracks field ownership across writes, and merges applied configurations (`structured-merge-diff: merge/update.go`). The
 * `managers` arguments are never modified.
 */
export class Updater {
  readonly #convert: UpdaterOptions['convert']
  readonly #filter: UpdaterOptions['filter']

  constructor(options: UpdaterOptions) {
    this.#convert = options.convert
    this.#filter = options.filter
  }

  /** Handles a write other than an apply. The manager takes ownership of all changed fields from the other managers. */
  update(live: Versioned, object: Versioned, managers: ManagedSets, manager: string): ManagedSets {
    const { apiVersion } = object
    const { managers: rest, comparison } = this.#takeFrom(live, object, this.#reconcile(live, managers), manager, true)
    const own = rest.get(manager)?.set ?? FieldSet.empty
    const set = this.#filter(own.difference(comparison.removed).union(comparison.changed))
    if (set.isEmpty) rest.delete(manager)
    else rest.set(manager, { set, apiVersion, applied: false })
    return rest
  }

  /**
   * Applies a configuration, and returns the new value and the new field ownership. `value` is `undefined` if the object
   * did not change. Throws {@link ConflictsError} for conflicts unless `force` is set, and {@link TypedErrors} for a
   * value that does not match its type.
   */
  apply(
    live: Versioned,
    config: Versioned,
    managers: ManagedSets,
    manager: string,
    force: boolean,
  ): { value: unknown; managers: ManagedSets } {
    const { apiVersion, atom } = config
    const known = this.#reconcile(live, managers)
    const last = known.get(manager)
    const applied = this.#filter(toFieldSet(config.value, atom))
    const set = last === undefined ? applied : applied.reusing(last.set)
    known.set(manager, { set, apiVersion, applied: true })
    let object: Versioned = { value: mergeTyped(live.value, config.value, atom), apiVersion, atom }
    // Pruning removes the fields that the manager has stopped applying. Skip it if there are no such fields and all
    // managers use this API version. If they use several versions, always prune, because pruning converts the object to
    // each version, and that conversion can also remove fields.
    const hasOneVersion = [...managers.values()].every((owned) => owned.apiVersion === apiVersion)
    if (last !== undefined && !(hasOneVersion && last.set.difference(set).isEmpty)) {
      object = this.#prune(object, known, last.set, last.apiVersion)
    }
    const { managers: rest } = this.#takeFrom(live, object, known, manager, force)
    return { value: deepEqual(live.value, object.value) ? undefined : object.value, managers: rest }
  }

  #takeFrom(
    before: Versioned,
    after: Versioned,
    managers: ManagedSets,
    workflow: string,
    force: boolean,
  ): { managers: ManagedSets; comparison: Comparison } {
    const comparison = this.#compare(before, after)
    if (managers.size === 0) return { managers: new Map(), comparison }
    const byVersion = new Map<string, Comparison | undefined>([[after.apiVersion, comparison]])
    const rest: ManagedSets = new Map()
    const conflicts = new Map<string, FieldSet>()
    for (const [manager, owned] of managers) {
      if (manager === workflow) {
        if (!owned.set.isEmpty) rest.set(manager, owned)
        continue
      }
      const { apiVersion } = owned
      if (!byVersion.has(apiVersion)) {
        const old = this.#converted('failed to convert old object', before, apiVersion)
        const now = old && this.#converted('failed to convert new object', after, apiVersion)
        byVersion.set(apiVersion, old && now && this.#compare(old, now))
      }
      const difference = byVersion.get(apiVersion)
      // Drop the managers of versions that no longer exist.
      if (difference === undefined) continue
      const lost = owned.set.intersection(difference.changed)
      if (!lost.isEmpty) conflicts.set(manager, lost)
      const set = owned.set.difference(lost).difference(difference.removed)
      if (!set.isEmpty) rest.set(manager, set === owned.set ? owned : { ...owned, set })
    }
    if (!force && conflicts.size > 0) throw ConflictsError.of(conflicts)
    return { managers: rest, comparison }
  }

  /** Converts an object. Throws {@link TypedErrors} if it has fields that the target version lacks. */
  #converted(failure: string, object: Versioned, apiVersion: string): Versioned | undefined {
    try {
      return this.#convert(object, apiVersion)
    } catch (error) {
      if (!(error instanceof TypedErrors)) throw error
      throw new TypedErrors([`${failure}: ${error.message}`])
    }
  }

  #compare(before: Versioned, after: Versioned): Comparison {
    const { changed, removed } = compareTyped(before.value, after.value, after.atom)
    return { changed: this.#filter(changed), removed: this.#filter(removed) }
  }

  /** Removes the fields that the manager applied last time and that no manager owns any more. */
  #prune(merged: Versioned, managers: ManagedSets, last: FieldSet, version: string): Versioned {
    if (last.isEmpty) return merged
    const failure = 'failed to prune fields: failed to convert merged object to last applied version'
    const converted = this.#converted(failure, merged, version)
    if (converted === undefined) return merged
    const { atom } = converted
    const ensured = ensureNamedFieldsAreMembers(last, atom)
    let pruned: Versioned = { ...converted, value: removeItems(converted.value, ensured, atom) }
    pruned = this.#addBackOwnedItems(converted, pruned, version, managers)
    // Remove only fields that the manager applied last time. Any other field stays, even if it has no owner.
    const back = this.#convert(pruned, version)
    if (back === undefined) return merged
    const kept = ensureNamedFieldsAreMembers(toFieldSet(back.value, atom), atom)
    const all = ensureNamedFieldsAreMembers(toFieldSet(converted.value, atom), atom)
    const value = removeItems(converted.value, all.difference(kept).intersection(ensured), atom)
    return this.#convert({ ...converted, value }, merged.apiVersion) ?? merged
  }

  #addBackOwnedItems(merged: Versioned, pruned: Versioned, prunedVersion: string, managers: ManagedSets): Versioned {
    const byVersion = new Map<string, FieldSet>()
    for (const { set, apiVersion } of managers.values()) {
      byVersion.set(apiVersion, (byVersion.get(apiVersion) ?? FieldSet.empty).union(set))
    }
    // The loop below converts `pruned` to each manager's API version, and restores the fields that those managers own.
    // A conversion may need fields that pruning removed, so start with `prunedVersion`, which `pruned` is already in.
    const versions = [...byVersion.keys()].sort((a, b) => Number(b === prunedVersion) - Number(a === prunedVersion))
    let whole = merged
    let part = pruned
    for (const version of versions) {
      const failure = `failed to prune fields: failed add back owned items: failed to convert merged object at version ${version}`
      const wholeThere = this.#converted(failure, whole, version)
      if (wholeThere === undefined) continue
      whole = wholeThere
      const partThere = this.#convert(part, version)
      if (partThere === undefined) continue
      const { atom } = whole
      const ensure = (set: FieldSet): FieldSet => ensureNamedFieldsAreMembers(set, atom)
      const kept = ensure(toFieldSet(partThere.value, atom)).union(ensure(byVersion.get(version)!))
      const gone = ensure(toFieldSet(whole.value, atom)).difference(kept)
      part = { ...whole, value: removeItems(whole.value, gone, atom) }
    }
    return part
  }

  #reconcile(live: Versioned, managers: ManagedSets): ManagedSets {
    const out: ManagedSets = new Map()
    for (const [manager, owned] of managers) {
      const { atom } = this.#convert(live, owned.apiVersion) ?? {}
      if (atom === undefined) continue
      const set = reconciledWith(atom)(owned.set)
      out.set(manager, set === owned.set ? owned : { ...owned, set })
    }
    return out
  }
}
