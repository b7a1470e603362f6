import { writeFileSync } from 'node:fs'
import { inspect } from 'node:util'
import { describe, expect, it, onTestFinished } from 'vitest'
import { read, shellScript, temporaryFile, temporaryServer, tokensOf } from '../../../test/support/credential-setup.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { connect } from '../connect.ts'

describe.skipIf(process.platform === 'win32').each([
  ['exec', (command: string) => ({ exec: { command } })],
  ['gcp', (command: string) => ({ 'auth-provider': { name: 'gcp', config: { 'cmd-path': command } } })],
])('onPluginStderr with %s', (_, userWith) => {
  async function start(script: string, onPluginStderr: (text: string) => void) {
    const server = await temporaryServer()
    const kube = connect({
      kubeconfig: kubeconfigFile({ server: server.url }, userWith(shellScript(script))),
      onPluginStderr,
    })
    onTestFinished(() => kube.close())
    return { kube, server }
  }

  it('receives a prompt while the plugin waits', async () => {
    const code = temporaryFile('code', '')
    const script = `printf 42 >&2; while [ -e ${code} -a ! -s ${code} ]; do sleep 0.05; done; c=$(cat ${code})
      printf '{"access_token":"%s","status":{"token":"%s"}}' $c $c`
    const { kube, server } = await start(script, (text) => writeFileSync(code, text))
    await read(kube)
    expect(tokensOf(server)).toEqual(['42'])
  })

  it('receives the reason before the error, although a child keeps stderr open', async () => {
    let received = ''
    const child = `while [ -e ${temporaryFile('running', '')} ]; do sleep 0.1; done >/dev/null &`
    const { kube } = await start(
      `(exec >/dev/null; ${child})\necho 'clé expirée' >&2; exit 1`,
      (text) => (received += text),
    )
    const error = await read(kube).catch((thrown) => thrown)
    expect(received).toContain('clé expirée\n')
    expect(String(error)).toContain('exit code 1')
    expect(inspect(error)).not.toContain('expirée')
  })
})
