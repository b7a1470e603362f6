import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'

const RELATIVE_SPECIFIER = /(["']\.{1,2}\/[^"']+\.)mjs(["'])/g
/**
 * Matches code, outside doc comments, that prevents both module formats from sharing a declaration file. An import may
 * resolve differently in CommonJS, and `export *` leaves out a default export.
 */
const DEPENDS_ON_FORMAT = /^(?! *\/?\*).*(?:\bimport\b|\bfrom ["']|\bdeclare module\b|\bexport\b.*\bdefault\b)/m

/**
 * Writes a .d.cts file for each .d.mts file under a directory.
 *
 * A file that means the same in both module systems, such as the 0.8 MB of built-in kinds, is stored once. It becomes the
 * .d.cts file, because an ES module can re-export CommonJS but not the reverse.
 */
export function writeCommonJsDeclarations(dist: string): void {
  for (const file of globSync('**/*.d.mts', { cwd: dist })) {
    const stem = join(dist, file.slice(0, -'.d.mts'.length))
    const types = readFileSync(`${stem}.d.mts`, 'utf8')
    writeFileSync(`${stem}.d.cts`, types.replaceAll(RELATIVE_SPECIFIER, '$1cjs$2'))
    if (!DEPENDS_ON_FORMAT.test(types)) writeFileSync(`${stem}.d.mts`, `export * from "./${basename(stem)}.cjs";\n`)
  }
}
