import type { KubeObject } from '@freshread/core'
import { required, type FieldError } from '@freshread/core/apiserver'
import { int64At } from '../../resources/fields.ts'
import { ageOf, nameOf } from '../tables/cell-parts.ts'
import type { View } from '../../printers/view.ts'
import { immutable, nonNegative } from '../validation/common.ts'
import type { KindRecord } from '../kind.ts'

/** ControllerRevisions (`pkg/registry/apps/controllerrevision/strategy.go`). */
export const controllerRevision: KindRecord = {
  group: 'apps',
  resource: 'controllerrevisions',
  table: { cells: revisionCells },
  validate: (object) => [...validateRevision(object), ...validateData(object['data'])],
  validateUpdate: (object, current) => [
    ...validateRevision(object),
    ...immutable('data', object['data'], current['data']),
  ],
}

function validateRevision(object: KubeObject): FieldError[] {
  return nonNegative('revision', int64At(object, 'revision'))
}

function validateData(data: unknown): FieldError[] {
  if (data == null) return [required('data', 'data is mandatory')]
  return typeof data === 'object' && !Array.isArray(data) ? [] : [required('data', 'data must be a valid JSON object')]
}

function revisionCells(revision: View, now: number): readonly unknown[] {
  const owner = revision
    .at('metadata', 'ownerReferences')
    .list()
    .find((reference) => reference.at('controller').bool())
  let controller = '<none>'
  if (owner) {
    const apiVersion = owner.at('apiVersion').string()
    const group = apiVersion.includes('/') ? `.${apiVersion.split('/')[0]!}` : ''
    controller = `${`${owner.at('kind').string()}${group}`.toLowerCase()}/${owner.at('name').string()}`
  }
  return [nameOf(revision), controller, revision.at('revision').int64(), ageOf(revision, now)]
}
