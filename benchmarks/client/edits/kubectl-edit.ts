import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'

/** Prints the file's path, and stays open until it reads a line. */
const EDITOR = '#!/bin/sh\necho "editing $1"\nread -r line\n'

/** The messages with which kubectl reports that the server has refused the patch. */
const REFUSED = /is invalid|could not be patched|Edit cancelled, no valid changes/

/**
 * Runs `kubectl edit` with its own HOME and kubeconfig, and returns whether it has saved the edit.
 *
 * @param edit receives the editor's text while the editor is open, and returns the new text
 */
export async function kubectlEdit(
  { home, kubeconfig }: { readonly home: string; readonly kubeconfig: string },
  target: string,
  edit: (yaml: string) => Promise<string>,
): Promise<boolean> {
  const env = {
    PATH: process.env['PATH'],
    HOME: home,
    TMPDIR: home,
    KUBECONFIG: join(home, 'kubeconfig'),
    KUBE_EDITOR: join(home, 'editor'),
  }
  writeFileSync(env.KUBECONFIG, kubeconfig)
  writeFileSync(env.KUBE_EDITOR, EDITOR, { mode: 0o755 })
  const kubectl = spawn('kubectl', ['edit', target, '--namespace=default'], { env })
  const [closed, errors] = [once(kubectl, 'close'), text(kubectl.stderr)]
  let isEdited = false
  try {
    for await (const line of createInterface(kubectl.stdout)) {
      const file = /^editing (.*)/.exec(line)?.[1]
      if (!file) continue
      // After a refusal, kubectl opens the editor again. Closing it without a change cancels the edit.
      if (!isEdited) writeFileSync(file, await edit(readFileSync(file, 'utf8')))
      isEdited = true
      kubectl.stdin.write('\n')
    }
  } finally {
    kubectl.stdin.end()
  }
  const [code] = await closed
  if (isEdited && (code === 0 || REFUSED.test(await errors))) return code === 0
  throw new Error(`kubectl edit ${target} failed: ${await errors}`)
}
