import type { Rolldown } from 'tsdown'

const THIRD_PARTY = /[\\/]node_modules[\\/]/
const MAP_COMMENT = /^\/\/# sourceMappingURL=.*$/m

/** Removes the source map of each file that only inlines other packages. It would name files that users do not have. */
export const ownSourceMapsOnly: Rolldown.Plugin = {
  name: 'own-source-maps-only',
  generateBundle(_options, bundle) {
    for (const file of Object.values(bundle)) {
      if (file.type !== 'chunk' || !file.map?.sources.every((source) => THIRD_PARTY.test(source ?? ''))) continue
      delete bundle[`${file.fileName}.map`]
      file.code = file.code.replace(MAP_COMMENT, '')
    }
  },
}
