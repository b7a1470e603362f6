// Manages the oracle, a real kube-apiserver that the mock is compared with. README.md describes each command.
//   pnpm oracle build [--controllers] [--node]      builds the programs
//   pnpm oracle start [--gates A=true] [--rbac] [--apiserver BINARY] [-- FLAG...]
//                                                   starts kube-apiserver with nothing stored
//   pnpm oracle start --node [--before-1.36] [--controllers]
//                                                   also starts a node that runs pods as local processes
//   pnpm oracle node CONTROL [JSON]                 injects a fault into the node
//   pnpm oracle restart [OPTIONS OF start]          restarts kube-apiserver and keeps the stored data
//   pnpm oracle stop
//   pnpm oracle generate [FILE...]                  regenerates the data files and fixtures
//   pnpm oracle verify [FILE...]                    compares the committed files with regenerated ones
//   pnpm oracle controllers URL FOLDER              runs controllers and scheduler against any server
//   pnpm oracle stop-controllers FOLDER
//   pnpm oracle record-cluster [PREFIX...]          records the scenarios of test/conformance/cluster
// $ORACLE_PORT is the first of the six ports that are used (seven with a node), 18080 by default.
import { build, existingBinary } from '../../support/real-server/build.ts'
import { parseFeatureGates } from '../../../packages/core/src/features/feature-gates.ts'
import { startControllers, stopControllers } from '../../support/real-server/controllers.ts'
import { generate, verify } from './generate.ts'
import { RealServer } from '../../support/real-server/real-server.ts'
import { recordCluster } from './record-cluster.ts'
import { StandInNode } from '../../support/real-server/stand-in-node.ts'
import { readOptions, usage } from '../../../scripts/options.ts'

async function run(): Promise<void> {
  const { positionals, values } = readOptions({
    allowPositionals: true,
    options: {
      gates: { type: 'string', default: '' },
      rbac: { type: 'boolean', default: false },
      apiserver: { type: 'string' },
      controllers: { type: 'boolean', default: false },
      node: { type: 'boolean', default: false },
      'before-1.36': { type: 'boolean', default: false },
    },
  })
  const [command, ...rest] = positionals
  const options = {
    gates: parseFeatureGates(values.gates),
    authorization: values.rbac ? 'RBAC' : undefined,
    flags: rest,
    ...(values.apiserver !== undefined && { apiServer: existingBinary(values.apiserver) }),
  } as const
  const node = new StandInNode({ ...options, controllers: values.controllers, webSockets: !values['before-1.36'] })
  const server = values.node ? node.server : new RealServer(options)
  switch (command) {
    case 'build':
      for (const program of ['lagproxy', 'bench', 'facts', 'kube-apiserver'] as const) build(program)
      if (values.controllers)
        for (const program of ['kube-controller-manager', 'kube-scheduler'] as const) build(program)
      if (values.node) build('stand-in-node')
      return
    case 'start':
      await node.stop()
      await (values.node ? node : server).start()
      console.log(`kube-apiserver is at ${server.base}`)
      if (values.node) console.log(`For logs, exec and attach: export KUBECONFIG=${node.kubeconfig}`)
      return
    case 'restart':
      return server.restart()
    case 'stop':
      return node.stop()
    case 'node': {
      const [route, body] = rest
      if (route === undefined) break
      return node.control(route, body)
    }
    case 'generate':
      return generate(rest)
    case 'verify':
      process.exitCode = (await verify(rest)) ? 0 : 1
      return
    case 'record-cluster':
      return recordCluster(rest)
    case 'controllers': {
      const [url, folder] = rest
      if (url === undefined || folder === undefined) break
      return startControllers(url, folder)
    }
    case 'stop-controllers': {
      const [folder] = rest
      if (folder === undefined) break
      return stopControllers(folder)
    }
  }
  console.error(usage())
  process.exitCode = 2
}

try {
  await run()
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}
