import type { Rolldown } from 'tsdown'

/**
 * Starts a chunk at each of these modules, so that their dependencies share no file with unrelated code.
 *
 * An application's bundler skips a file that it does not need, because the package declares `sideEffects: false`. In any
 * other file, it keeps each top-level call, such as those in a table of option rules, and all that the call refers to.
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
    // Rolldown writes an empty entry file for a module that it puts in a shared chunk. Nothing imports that file.
    generateBundle(_options, bundle) {
      for (const reference of references) {
        const file = bundle[this.getFileName(reference)]
        if (file?.type === 'chunk' && file.moduleIds.length === 0) delete bundle[file.fileName]
      }
    },
  }
}
