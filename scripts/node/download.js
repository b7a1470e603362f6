// @ts-check
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { spawnSync } from 'cross-spawn'
import { unpackTar } from 'modern-tar'

/** @type {string} */
export const EXECUTABLE = process.platform === 'win32' ? 'node.exe' : 'node'

/**
 * Downloads and verifies a build, unless an earlier call has done so. Runs none of the package's code.
 *
 * @param {import('./builds.js').Build} build
 * @param {string} root The workspace, whose node_modules keeps the download.
 * @returns {Promise<string>} The path of the executable.
 */
export async function downloadNode({ spec, integrity }, root) {
  const directory = join(root, 'node_modules/.node', spec)
  const executable = join(directory, EXECUTABLE)
  if (existsSync(executable)) return executable

  console.error(`Downloading ${spec} with npm`)
  mkdirSync(directory, { recursive: true })
  const staging = mkdtempSync(join(directory, 'partial-'))
  try {
    const tarball = fetchTarball(spec, root, staging)
    const actual = `sha512-${createHash('sha512').update(tarball).digest('base64')}`
    if (actual !== integrity) throw new Error(`Wrong checksum for ${spec}: expected ${integrity}, got ${actual}`)
    const [entry] = await unpackTar(gunzipSync(tarball), { filter: ({ name }) => name === `package/bin/${EXECUTABLE}` })
    if (!entry?.data) throw new Error(`${spec} does not contain bin/${EXECUTABLE}`)
    // Rename the finished file, so that an interrupted run cannot leave half an executable.
    writeFileSync(join(staging, EXECUTABLE), entry.data, { mode: 0o755 })
    renameSync(join(staging, EXECUTABLE), executable)
    return executable
  } finally {
    rmSync(staging, { recursive: true })
  }
}

/**
 * Uses npm, which applies the user's registry, credentials, proxy and cache.
 *
 * @param {string} spec
 * @param {string} root
 * @param {string} destination An empty directory.
 * @returns {Buffer}
 */
function fetchTarball(spec, root, destination) {
  const flags = ['--ignore-scripts', '--dry-run=false', '--loglevel=error', '--pack-destination', destination]
  const { status, error, stderr } = spawnSync('npm', ['pack', spec, ...flags], { cwd: root, encoding: 'utf8' })
  const [file] = readdirSync(destination)
  if (status !== 0 || file === undefined)
    throw new Error(`npm pack ${spec} failed:\n${error?.message ?? stderr.trim()}`)
  return readFileSync(join(destination, file))
}
