import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { blockRealClusters, setupKubeServer } from '@freshread/mock-server/msw'

const SERVER = `http.createServer((_, response) => response.end())
  .listen(0, '127.0.0.1', function () { console.log(String(this.address().port)) })`

// A session needs the code, which Node's fetch can drop from an error of Jest's context.
test("a request after close() fails with the guard's code", async () => {
  const cluster = spawn(process.execPath, ['-e', SERVER])
  try {
    const baseUrl = `http://127.0.0.1:${Number(String(await once(cluster.stdout, 'data')))}`
    await (await setupKubeServer({ baseUrl })).close()
    const error = await fetch(`${baseUrl}/api/v1/nodes/a`, { method: 'DELETE' }).catch((failure) => failure)
    expect(error.cause.code).toBe('ERR_REQUEST_BLOCKED')
  } finally {
    cluster.kill()
  }
}, 60_000)

// A child inherits the environment of the process, and not the copy that Jest gives a test file.
test('blockRealClusters() hides the kubeconfig from a child process', async () => {
  const lift = await blockRealClusters()
  try {
    expect(String(execFileSync(process.execPath, ['--print', 'process.env.KUBECONFIG']))).toMatch(
      /test-kubeconfig\.yaml/,
    )
  } finally {
    lift()
  }
})
