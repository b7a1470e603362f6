import { readFileSync } from 'node:fs'

/** A file in Rolldown's output bundle. */
type OutputFile = { readonly type: 'asset' } | { readonly type: 'chunk'; code: string }

const PARSED = /^var (\w+_default) = JSON\.parse\(`(.*)`\);$/gm

/**
 * A Rolldown plugin that embeds each imported JSON file as a string, which is parsed on first use. A string loads
 * several times faster than an object literal, and few processes use all of the files.
 */
export const dataAsText = {
  name: 'data-as-text',
  load: {
    filter: { id: /\.json$/ },
    handler: (id: string): { readonly code: string; readonly moduleType: 'js' } => {
      const text = JSON.stringify(JSON.parse(readFileSync(id, 'utf8')))
      // Use a template literal, which the bundler prints unchanged. A quoted string would need JSON's quotes escaped.
      const escaped = text.replaceAll(/\\|`|\$\{/g, (found) => `\\${found}`)
      return { code: `export default JSON.parse(\`${escaped}\`)`, moduleType: 'js' }
    },
  },
  generateBundle(_options: unknown, bundle: Readonly<Record<string, OutputFile>>): void {
    for (const file of Object.values(bundle)) if (file.type === 'chunk') file.code = withLazyParsing(file.code)
  },
}

/** Unescapes a backtick or dollar sign, which only a template literal needs to escape. Keeps any other escape. */
function unescapeTemplate(escape: string, char: string): string {
  return char === '`' || char === '$' ? char : escape
}

/** Replaces each JSON constant with a function that parses it on first use. Keeps line numbers, for the source maps. */
function withLazyParsing(code: string): string {
  const names: string[] = []
  const lazy = code.replaceAll(PARSED, (whole, name: string, template: string) => {
    // Leave an exported constant unchanged, or its importers would receive a function instead of the data.
    if (new RegExp(`^export .*\\b${name}\\b`, 'm').test(code)) return whole
    names.push(name)
    // Convert the template literal to a single-quoted string, which loads faster.
    const text = template.replaceAll(/\\(.)/g, unescapeTemplate).replaceAll("'", "\\'")
    return `let ${name}$; const ${name} = () => ${name}$ ??= JSON.parse('${text}');`
  })
  if (names.length === 0) return code
  return lazy.replaceAll(new RegExp(`(?<!const )\\b(${names.join('|')})\\b(?!\\$)`, 'g'), '$1()')
}
