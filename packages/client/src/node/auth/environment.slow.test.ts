import { dirname } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { temporaryFile } from '../../../test/support/credential-setup.ts'
import { environmentWith } from './environment.ts'
import { describePlugin } from './exec-plugin.ts'
import { findCommand } from './find-command.ts'

/** Gives this process a case-sensitive environment, as a worker thread has. */
function runAsWorker(platform: NodeJS.Platform, env: NodeJS.ProcessEnv): void {
  for (const [name, value] of Object.entries({ platform, env })) {
    const original = Object.getOwnPropertyDescriptor(process, name)!
    Object.defineProperty(process, name, { value })
    onTestFinished(() => void Object.defineProperty(process, name, original))
  }
}

describe('on Windows', () => {
  it('a plugin is found through "Path" and "PathExt"', () => {
    const command = temporaryFile('login.tool', '')
    runAsWorker('win32', { Path: dirname(command), PathExt: '.tool' })
    expect(findCommand('login')).toBe(command)
  })

  it('a plugin is found through a "path" of its own', () => {
    const env = [{ name: 'path', value: dirname(temporaryFile('my login.CMD', '')) }]
    runAsWorker('win32', { Path: '' })
    // The name of a missing command is cut at its first space.
    expect(describePlugin({ command: 'my login', env }, 'u')).toContain('"my login"')
  })

  it("a kubeconfig's variable replaces an inherited one in another case", () => {
    runAsWorker('win32', { MY_VAR: 'inherited', Other: 'kept' })
    expect(environmentWith([['my_var', 'own']])).toEqual({ my_var: 'own', Other: 'kept' })
  })
})

it('other systems distinguish names by case', () => {
  runAsWorker('linux', { MY_VAR: 'inherited' })
  expect(environmentWith([['my_var', 'own']])).toEqual({ MY_VAR: 'inherited', my_var: 'own' })
})
