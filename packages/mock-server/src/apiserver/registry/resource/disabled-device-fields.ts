import { fieldsAt, listAt, type Fields } from '../../resources/fields.ts'

/*
 * Drops the fields of disabled feature gates from written objects, as kube-apiserver does.
 */

/** Drops disabled fields from a ResourceClaim's spec (`pkg/api/resourceclaimspec: DropDisabledFields`). */
export function dropDisabledClaimFields(spec: Fields | undefined): void {
  for (const request of listAt(fieldsAt(spec, 'devices'), 'requests')) {
    delete fieldsAt(request, 'exactly')?.['derivedAttributes']
    for (const alternative of listAt(request, 'firstAvailable')) delete alternative['derivedAttributes']
  }
}

/**
 * Drops disabled fields from a ResourceClaim's status
 * (`pkg/registry/resource/resourceclaim/strategy.go: dropDisabledStatusFields`).
 */
export function dropDisabledStatusFields(status: Fields): void {
  for (const result of listAt(fieldsAt(fieldsAt(status, 'allocation'), 'devices'), 'results')) {
    delete result['skipNodeOperations']
  }
}

/**
 * Drops disabled fields from a ResourceSlice's spec
 * (`pkg/registry/resource/resourceslice/strategy.go: dropDisabledFields`).
 */
export function dropDisabledSliceFields(spec: Fields): void {
  delete spec['partitionTypeAttribute']
  delete spec['skipNodeOperations']
  for (const device of listAt(spec, 'devices')) {
    delete device['nodeAllocatableResources']
    for (const consumption of listAt(device, 'consumesCounters')) delete consumption['compatibilityGroups']
    for (const attribute of Object.values(fieldsAt(device, 'attributes') ?? {}) as Fields[]) {
      for (const name of ['bools', 'ints', 'strings', 'versions']) delete attribute[name]
    }
  }
}
