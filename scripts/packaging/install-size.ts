import { lstatSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runCommand } from '../run-command.ts'

const LIMIT_MB = 10.4
/** The usual block size. Rounding to it estimates what `du` reports, without depending on the file system. */
const BLOCK_BYTES = 4096

/**
 * Installs the client with its dependencies, and throws if they need too much disk space.
 *
 * @param project an empty directory outside the checkout
 */
export function checkInstallSize(project: string, tarball: string): void {
  writeFileSync(join(project, 'package.json'), '{}')
  runCommand('npm', ['install', '--prefix', project, '--no-audit', tarball])

  let bytes = 0
  let blocks = 0
  for (const entry of readdirSync(join(project, 'node_modules'), { recursive: true, withFileTypes: true })) {
    const size = entry.isFile() ? lstatSync(join(entry.parentPath, entry.name)).size : 0
    bytes += size
    blocks += entry.isDirectory() ? 1 : Math.ceil(size / BLOCK_BYTES)
  }

  const diskMb = (blocks * BLOCK_BYTES) / 1e6
  const summary = `The client installs as ${(bytes / 1e6).toFixed(2)} MB, or ${diskMb.toFixed(2)} MB on disk`
  if (diskMb >= LIMIT_MB) throw new Error(`${summary}; the limit is ${LIMIT_MB} MB`)
  console.log(summary)
}
