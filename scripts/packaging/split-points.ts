import type { Rolldown } from 'tsdown'

/**
 * Starts a chunk at each of these modules, so that their dependencies share no file with unrelated code.
 *
 * This keeps applications small. Their bundler drops a whole unused file, because the package declares
 * `sideEffects: false`. But if a file is partly used, the bundler keeps all its top-level calls (such as those that
 * build option rules) and the code that they refer to.
 *
 * @param modules absolute paths
 */
export function splitPoints(modules: readonly string[]): Rolldown.Plugin {
  let references: string[] = []
  return {
    name: 'split-points',
    buildStart() {
      references = modules.map((id) => this.emitFile({ type: 'chunk', id, preserveSignature: false }))
    },
    // Delete the empty, unused entry file that Rolldown writes for a module that it has put in a shared chunk.
    generateBundle(_options, bundle) {
      for (const reference of references) {
        const file = bundle[this.getFileName(reference)]
        if (file?.type === 'chunk' && file.moduleIds.length === 0) delete bundle[file.fileName]
      }
    },
  }
}
