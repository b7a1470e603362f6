import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { realpathSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { pathToFileURL } from 'node:url'
import { toYAML } from '../apiserver/wire/yaml.ts'

const TYPESCRIPT = /\.[cm]?ts$/
const JAVASCRIPT = /\.[cm]?js$/
const INSTALL_TSX = 'run "npm install --save-dev tsx"'
const EXAMPLE = 'export default operatorManifests({ ... })'

/**
 * A script that runs in a child process, imports a module, and sends the module's default export to the parent. The
 * script then exits explicitly, in case the module has left a timer running.
 */
const LOADER = `
const { default: exported } = await import(process.argv[1])
// A module that was compiled to CommonJS keeps its default export in a property.
const value = await (exported?.__esModule ? exported.default : exported)
process.send({ manifests: value }, () => process.exit())
`

/** Prints the default export of a module as YAML documents. */
export async function manifestsCommand(file: string): Promise<void> {
  const objects = [await importDefault(file)].flat(Infinity)
  if (objects.length === 0) throw new Error(`manifests: the default export of ${file} is an empty array`)
  for (const [index, object] of objects.entries()) {
    const { apiVersion, kind } = Object(object) as Record<string, unknown>
    if (typeof apiVersion === 'string' && typeof kind === 'string') continue
    throw new Error(
      `manifests: item ${index} of the default export of ${file} is not an object with apiVersion and kind; write "${EXAMPLE}"`,
    )
  }
  // Bypass printOutput, whose escaping would change string values. The YAML writer escapes control characters itself.
  // oxlint-disable-next-line no-console
  console.log(
    objects
      .map((object) => toYAML(object, { keepOrder: true }))
      .join('---\n')
      .slice(0, -1),
  )
}

/**
 * Imports a module's default export in a child process. Anything that the module prints is redirected to stderr, so
 * that stdout contains only the YAML.
 */
async function importDefault(file: string): Promise<unknown> {
  if (!TYPESCRIPT.test(file) && !JAVASCRIPT.test(file)) {
    throw new Error(`manifests: ${file} must be a TypeScript or JavaScript module, such as manifests.ts`)
  }
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) throw new Error(`manifests: there is no file ${file}`)
  const url = pathToFileURL(realpathSync(file))
  const loaderFlags = TYPESCRIPT.test(file) ? typeScriptFlags(file, url) : undefined
  const flags = [...process.execArgv, ...(loaderFlags ?? [])]
  const child = spawn(process.execPath, [...flags, '--input-type=module', '--eval', LOADER, url.href], {
    stdio: ['inherit', process.stderr.fd, 'inherit', 'ipc'],
  })
  let result: { manifests?: unknown } | undefined
  child.on('message', (message: object) => (result = message))
  await once(child, 'close')
  if (!result) {
    const isStrippedByNode = loaderFlags?.length === 0
    const hint = isStrippedByNode ? `; for enums, path aliases or imports without ".ts", ${INSTALL_TSX}` : ''
    throw new Error(`manifests: ${file} failed or exited while it was loading${hint}`)
  }
  if (result.manifests === undefined) {
    throw new Error(`manifests: ${file} has no objects as its default export; write "${EXAMPLE}"`)
  }
  return result.manifests
}

/**
 * Returns the Node flags for running a TypeScript file. The project's tsx is preferred, because Node's own type
 * stripping does not support enums, path aliases or extensionless imports.
 */
function typeScriptFlags(file: string, url: URL): string[] {
  try {
    return ['--import', pathToFileURL(createRequire(url).resolve('tsx')).href]
  } catch (cause) {
    if (process.features.typescript) return []
    throw new Error(
      `manifests: Node ${process.versions.node} cannot load ${file}; ${INSTALL_TSX}, or use Node 26 without --no-strip-types`,
      { cause },
    )
  }
}
