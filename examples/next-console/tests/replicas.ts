import { spawn } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { test as base } from '@freshread/mock-server/playwright'

/** Starts two replicas of the built application for each test, and provides their URLs. */
export const test = base.extend<{ replicas: string[] }>({
  async replicas({ kube }, use, testInfo) {
    await kube.load(readFileSync('cluster/team.yaml', 'utf8'))
    const env = { ...process.env, KUBECONFIG: testInfo.outputPath('kubeconfig') }
    writeFileSync(env.KUBECONFIG, kube.kubeconfig)
    const args = ['node_modules/next/dist/bin/next', 'start', '--hostname=localhost', '--port=0']
    const servers = [1, 2].map(() => spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'inherit'] }))
    try {
      await use(await Promise.all(servers.map(({ stdout }) => urlIn(stdout))))
    } finally {
      for (const server of servers) server.kill('SIGKILL')
    }
  },
})

async function urlIn(output: NodeJS.ReadableStream): Promise<string> {
  for await (const line of createInterface(output)) {
    const [url] = /http:\/\/localhost:\d+/.exec(line) ?? []
    if (url) return url
  }
  throw new Error('Next.js did not start')
}
