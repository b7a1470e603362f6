/**
 * The test that every environment runs. It prints one line with each feature's result: 'works', or the message that
 * explains why the feature is unsupported. Any other failure throws.
 *
 * `setup` is setupKubeServer. If it throws an error that recommends an alternative, `serve` starts the server instead.
 */
export async function check({ setup, serve, KubeClient, Informer }) {
  const result = {}
  let url = 'https://any.cluster'
  let kube
  let close
  try {
    kube = await setup()
    close = () => kube.close()
    const { kind } = await (await fetch(`${url}/api/v1/namespaces/default`)).json()
    if (kind !== 'Namespace') throw new Error(`Expected a Namespace from the in-process server, got ${kind}`)
    result.server = 'works'
  } catch (error) {
    await close?.()
    if (!serve || !/serve\(|kubeHandlers\(/.test(error.message)) throw error
    result.server = error.message
    ;({ url, server: kube, close } = await serve({ port: 0 }))
  }
  const client = new KubeClient({ baseURL: url })
  try {
    Object.assign(result, await checkClient({ client, kube, Informer }))
  } finally {
    await client.session.close() // first, so that no retry outlives the server
    await close()
  }
  console.log(`RECIPE ${JSON.stringify(result)}`)
}

async function checkClient({ client, kube, Informer }) {
  const result = {}
  const maps = client.resource('v1', 'configmaps', { namespace: 'default' })

  // A list right after a write must show that write, although the watch cache lags.
  kube.control.lag(200)
  await maps.create({ metadata: { name: 'a' } })
  const { items } = await maps.list({ resourceVersion: '0' }).all()
  if (!items.some(({ metadata }) => metadata.name === 'a')) throw new Error('the list does not show the write')
  result.client = 'works'
  kube.control.lag(0)

  const abort = new AbortController()
  for await (const { object } of maps.watch({ resourceVersion: '0', signal: abort.signal })) {
    if (object.metadata.name === 'a') break
  }
  abort.abort()
  result.watch = 'works'

  const informer = new Informer(maps)
  const added = new Promise((resolve) => {
    informer.on('add', ({ metadata }) => metadata.name === 'b' && resolve())
  })
  await informer.start().whenSynced()
  await maps.create({ metadata: { name: 'b' } })
  await added
  informer.stop()
  result.informer = 'works'
  return result
}
