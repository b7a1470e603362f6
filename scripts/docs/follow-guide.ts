import { execSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { ROOT } from '../packaging/workspace.ts'

const COPY_COMMAND = /^tar .*?\| tar -xf -$/gms
const SHOWN_FILE = /^`(\S+)`:\n\n```\w*\n(.*?)^```$/gms

/**
 * Creates a guide's project as a reader does: runs its copy command, and saves each file that it shows.
 *
 * @param guide the name of a file in docs/guides
 */
export function followGuide(guide: string, directory: string): void {
  const markdown = readFileSync(join(ROOT, 'docs/guides', guide), 'utf8')
  for (const [command] of markdown.matchAll(COPY_COMMAND)) {
    // With pipefail, a missing file fails the command.
    execSync(`set -o pipefail; ${command.replace('/path/to/freshread', '"$CLONE"')}`, {
      cwd: directory,
      env: { ...process.env, CLONE: ROOT },
      shell: 'bash',
    })
  }
  for (const [, file, code] of markdown.matchAll(SHOWN_FILE)) {
    const path = join(directory, file!)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, code!)
  }
}
