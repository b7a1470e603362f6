// @ts-check
// Chooses the workspace's Node. pnpm's scripts and the tools' shims prefer node_modules/.bin/node to the one on PATH.
import { execFileSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, readFileSync, realpathSync, renameSync, symlinkSync } from 'node:fs'
import { delimiter, join, resolve } from 'node:path'
import { selectBuild } from './builds.js'
import { EXECUTABLE, downloadNode } from './download.js'

/** @typedef {{ readonly path: string, readonly version: string }} Runtime */

const OLDEST_MAJOR = 26

/**
 * Links node_modules/.bin/node to the host's Node if that is supported, and otherwise to a verified download.
 *
 * @param {string} root
 * @param {import('./builds.js').Builds} fallbacks
 * @returns {Promise<void>}
 */
export async function linkNode(root, fallbacks) {
  const bin = join(root, 'node_modules/.bin')
  mkdirSync(bin, { recursive: true })
  const host = findHost(bin)
  const { path } = host && isSupported(host.version) ? host : await fallBack(root, fallbacks, host)
  if (process.platform === 'win32') replaceWithCopy(join(bin, EXECUTABLE), path)
  else replaceWithLink(join(bin, EXECUTABLE), path)
}

/**
 * @param {string} version
 * @returns {boolean}
 */
function isSupported(version) {
  return Number.parseInt(version) >= OLDEST_MAJOR
}

/**
 * Searches PATH without `bin`. `process.execPath` would be the previous choice.
 *
 * @param {string} bin
 * @returns {Runtime | undefined}
 */
function findHost(bin) {
  const directory = (process.env['PATH'] ?? '')
    .split(delimiter)
    .find(
      (entry) =>
        existsSync(resolve(entry, EXECUTABLE)) && realpathSync.native(resolve(entry)) !== realpathSync.native(bin),
    )
  return directory === undefined ? undefined : inspect(resolve(directory, EXECUTABLE))
}

/**
 * @param {string} root
 * @param {import('./builds.js').Builds} fallbacks
 * @param {Runtime | undefined} host
 * @returns {Promise<Runtime>}
 */
async function fallBack(root, fallbacks, host) {
  try {
    if (process.env['FRESHREAD_NO_NODE_FALLBACK']) throw new Error('FRESHREAD_NO_NODE_FALLBACK is set')
    return inspect(await downloadNode(selectBuild(fallbacks), root))
  } catch (cause) {
    const lines = [
      `FreshRead needs Node ${OLDEST_MAJOR} or later, but ${host ? `${host.path} is ${host.version}` : 'PATH has no Node'}.`,
      `Cannot use a downloaded Node instead: ${/** @type {Error} */ (cause).message}`,
      'Put a supported Node on PATH, and run the command again.',
    ]
    throw new Error(lines.join('\n'), { cause })
  }
}

/**
 * Starts the executable, which proves that it runs on this system and resolves a version manager's shim.
 *
 * @param {string} executable
 * @returns {Runtime}
 */
function inspect(executable) {
  const code = 'JSON.stringify({ path: process.execPath, version: process.versions.node })'
  // The user's options could print something, or be unknown to this version.
  const env = { ...process.env, NODE_OPTIONS: '' }
  return JSON.parse(execFileSync(executable, ['--print', code], { env, encoding: 'utf8', stdio: 'pipe' }))
}

/**
 * Replaces `file` atomically, because another script may be starting it.
 *
 * @param {string} file
 * @param {string} target
 * @returns {void}
 */
function replaceWithLink(file, target) {
  if (existsSync(file) && realpathSync(file) === target) return
  symlinkSync(target, `${file}.${process.pid}`)
  renameSync(`${file}.${process.pid}`, file)
}

/**
 * On Windows, a symbolic link needs a privilege. A running executable can be renamed there, but not overwritten.
 *
 * @param {string} file
 * @param {string} target
 * @returns {void}
 */
function replaceWithCopy(file, target) {
  if (existsSync(file) && readFileSync(file).equals(readFileSync(target))) return
  copyFileSync(target, `${file}.new`)
  if (existsSync(file)) renameSync(file, `${file}.old`)
  renameSync(`${file}.new`, file)
}
