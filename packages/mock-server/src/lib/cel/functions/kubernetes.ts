import { CelList, equal, noSuchOverload } from '../values.ts'
import { declare, type FunctionDecl } from './declare.ts'
import { findFunctions } from './find.ts'
import { formatFunctions } from './format.ts'
import { listFunctions } from './list.ts'
import { isMask, networkFunctions } from './network.ts'
import { quantityFunctions } from './quantity.ts'
import { semverFunctions } from './semver.ts'
import { urlFunctions } from './url.ts'

/** Functions that Kubernetes adds to CEL (`apiserver: pkg/cel/library`). */
export const kubernetesFunctions: readonly FunctionDecl[] = [
  ...listFunctions,
  ...findFunctions,
  ...urlFunctions,
  ...quantityFunctions,
  ...networkFunctions,
  ...formatFunctions,
  ...semverFunctions,
]

/** The functions for expressions that build JSON patches (`apiserver: pkg/cel/library/jsonpatch.go`). */
export const patchFunctions: readonly FunctionDecl[] = [
  declare('jsonpatch.escapeKey', 'string_jsonpatch_escapeKey_string (string) string', ([key]) =>
    (key as string).replaceAll('~', '~0').replaceAll('/', '~1'),
  ),
]

/** The functions that recent Kubernetes releases added, by minor version. */
export const newestFunctions: ReadonlyMap<number, readonly FunctionDecl[]> = new Map([
  [
    37,
    [
      declare('includes', 'list_includes_dyn_dyn dyn.(dyn) bool', ([values, wanted]) => {
        if (!(values instanceof CelList)) return noSuchOverload
        for (const value of values) if (equal(value, wanted!) === true) return true
        return false
      }),
    ],
  ],
  [38, [isMask]],
])
