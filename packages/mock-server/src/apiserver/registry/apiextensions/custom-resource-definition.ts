import { definitionStrategy } from '../../apiextensions/definition-strategy.ts'
import { createdAt, isTrue, nameOf } from '../tables/cell-parts.ts'
import type { KindRecord } from '../kind.ts'

/** CustomResourceDefinitions. The custom resources that they define are implemented in `apiserver/apiextensions/`. */
export const customResourceDefinition: KindRecord = {
  ...definitionStrategy,
  group: 'apiextensions.k8s.io',
  resource: 'customresourcedefinitions',
  storagePrefix: '/apiextensions.k8s.io/customresourcedefinitions',
  storedAsJson: true,
  plainMetadata: true,
  repeatsErrors: true,
  table: {
    emptyRowsAreNull: true,
    cells: (definition) => {
      const names = definition.at('spec', 'names')
      const served = definition
        .at('spec', 'versions')
        .list()
        .filter((version) => version.at('served').bool())
        .map((version) => `${version.at('name').string()}${version.at('storage').bool() ? '(storage)' : ''}`)
      return [
        nameOf(definition),
        definition.at('spec', 'scope').string(),
        served.sort().join(','),
        createdAt(definition),
        definition.at('spec', 'group').string(),
        names.at('kind').string(),
        names.at('shortNames').strings().join(','),
        isTrue(definition, 'Established'),
      ]
    },
  },
}
