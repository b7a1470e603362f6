import type { KubeObject } from '../../packages/core/src/index.ts'
import { crd } from './objects.ts'

/** The collection of Widgets in the namespace `default`. */
export const WIDGETS = '/apis/example.com/v1/namespaces/default/widgets'

/**
 * The definition of Widgets, `widgets.example.com`.
 *
 * @param schema What the schema of its objects has besides their type.
 * @param version What its one version, `v1`, has besides.
 */
export function widgetDefinition(schema: object = {}, version: object = {}): KubeObject {
  return crd('Widget', { versions: [{ schema: { openAPIV3Schema: { type: 'object', ...schema } }, ...version }] })
}
