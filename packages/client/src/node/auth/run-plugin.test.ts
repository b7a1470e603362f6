import { writeFileSync } from 'node:fs'
import { inspect } from 'node:util'
import { describe, expect, it, onTestFinished } from 'vitest'
import {
  nodeScript,
  printToken,
  read,
  temporaryFile,
  temporaryServer,
  tokensOf,
} from '../../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { connect } from '../connect.ts'

describe.each([
  ['exec', (command: string) => ({ exec: { command } })],
  ['gcp', (command: string) => ({ 'auth-provider': { name: 'gcp', config: { 'cmd-path': command } } })],
])('onPluginStderr with %s', (_, userWith) => {
  async function start(script: string, onPluginStderr: (text: string) => void) {
    const server = await temporaryServer()
    const kube = connect({
      kubeconfig: kubeconfigFile({ server: server.url }, userWith(nodeScript(script))),
      onPluginStderr,
    })
    onTestFinished(() => kube.close())
    return { kube, server }
  }

  it('receives a prompt while the plugin waits', async () => {
    const code = temporaryFile('code', '')
    const script = `process.stderr.write('42')
      const timer = setInterval(() => {
        const code = fs.readFileSync(${JSON.stringify(code)}, 'utf8')
        if (!code) return
        clearInterval(timer)
        ${printToken('code')}
      }, 10)`
    const { kube, server } = await start(script, (text) => writeFileSync(code, text))
    await read(kube)
    expect(tokensOf(server)).toEqual(['42'])
  })

  it('receives the reason before the error, although a child keeps stderr open', async () => {
    let received = ''
    const running = JSON.stringify(temporaryFile('running', ''))
    const child = JSON.stringify(`setInterval(() => fs.existsSync(${running}) || process.exit(), 50)`)
    const script = `const options = { stdio: ['ignore', 'ignore', 'inherit'], detached: true }
      require('node:child_process').spawn(process.execPath, ['-e', ${child}], options).unref()
      console.error('clé expirée')
      process.exitCode = 1`
    const { kube } = await start(script, (text) => (received += text))
    const error = await read(kube).catch((thrown) => thrown)
    expect(received).toContain('clé expirée\n')
    expect(String(error)).toContain('exit code 1')
    expect(inspect(error)).not.toContain('expirée')
  })
})
