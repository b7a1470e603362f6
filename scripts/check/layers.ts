// Checks that each file imports only from its own folder or a lower layer. Type imports count too. Exits with 1 if not.
import { checkLayers, type LayeredPackage } from './import-rules.ts'

const packages: readonly LayeredPackage[] = [
  {
    root: 'packages/core/src',
    layers: [
      ['index.ts', 'apiserver.ts', 'testing.ts', 'contract.ts', 'etcd.ts'],
      ['testing/'],
      ['delegator/'],
      ['cacher/'],
      ['storage/'],
      ['metrics/', 'features/'],
      ['apimachinery/'],
      ['lib/'],
    ],
  },
  {
    root: 'packages/mock-server/src',
    layers: [
      ['cli/'],
      ['index.ts', 'hosts/'],
      ['explore/'],
      ['server/'],
      // `KubeServer.webSocket` and `KubeServer.fetch` are built on these adapters.
      ['hosts/in-process-socket.ts'],
      ['hosts/websocket.ts'],
      ['hosts/fetch.ts'],
      ['hosts/readable-body.ts'],
      ['control/'],
      // The simulated cluster is an API client, which the server loads on demand.
      ['cluster/'],
      // The stages of a request. `apiserver/` itself is not listed, so a new file or folder in it must be added here.
      ['apiserver/filters/'],
      ['apiserver/endpoints/'],
      ['apiserver/admission/'],
      ['apiserver/registry/'],
      ['apiserver/expressions/'],
      ['apiserver/apiextensions/'],
      ['apiserver/patch/'],
      ['apiserver/storage/'],
      // Code that several stages of a request share.
      ['apiserver/webhook-client/', 'apiserver/metadata/'],
      ['apiserver/request/'],
      ['apiserver/audit/'],
      ['apiserver/authentication/', 'apiserver/authorization/'],
      ['apiserver/wire/'],
      ['apiserver/printers/'],
      ['apiserver/resources/', 'apiserver/node-runtime.ts'],
      ['lib/'],
    ],
  },
  {
    root: 'packages/client/src',
    layers: [
      ['extension.ts'],
      // The extension folders use the public API, so they are above the other entry points.
      ['extension/manifests/'],
      ['extension/migration/'],
      ['extension/resource/'],
      ['extension/webhooks/'],
      // The entry points.
      [''],
      ['operator/'],
      ['integrations/'],
      ['node/'],
      ['controller/'],
      ['controller/election/'],
      ['controller/recorder/'],
      ['controller/sources/'],
      ['controller/options.ts', 'controller/supervision.ts'],
      ['controller/source.ts'],
      ['controller/queue/'],
      ['controller/objects/'],
      ['workloads/logs/'],
      ['workloads/wait/', 'workloads/exec/'],
      ['workloads/status/'],
      // Code for requesting a pod's subresource, which the folders above share.
      ['workloads/'],
      ['cache/views/'],
      ['cache/informer.ts'],
      ['cache/freshness/'],
      ['cache/informer-options.ts'],
      ['cache/watch/'],
      ['cache/store/'],
      ['api/kube-client.ts'],
      ['api/apply/'],
      ['api/access/'],
      ['api/resource/'],
      ['api/transport/'],
      ['api/explain/'],
      ['api/kube-error.ts', 'api/types/'],
      ['api/values/'],
      ['session/index.ts'],
      // `session.fetch` makes the session class depend on the fetch adapter.
      ['session/fresh-read-session.ts'],
      ['adapters/'],
      ['session/internal.ts'],
      ['session/session-core.ts'],
      ['session/discovery.ts'],
      ['session/retry-attempts.ts'],
      ['session/call/'],
      ['session/pin/'],
      ['session/token/'],
      ['session/tracker/'],
      // The options, events and exchange types that the folders above share.
      ['session/'],
      ['session/retry/'],
      ['facts/', 'failures/'],
      ['protocol/'],
      ['registries/'],
      ['lib/'],
    ],
    // `extension/` may import only the public API, the process-wide registries and generic helpers. The exception is
    // the private retry loop, which migrations need.
    limitedTo: {
      'extension/': ['index.ts', 'types.ts', 'registries/', 'lib/', 'api/transport/retry/retry-operation.ts'],
    },
    entryFiles: { 'session/': ['session/index.ts', 'session/internal.ts'] },
  },
  {
    root: 'test/conformance',
    layers: [
      ['cli.ts'],
      // Recording depends on the replay code, never the reverse.
      ['oracle/'],
      [''],
      ['engine/'],
    ],
  },
  {
    root: '.',
    files: '{scripts,test,packages/*/test}/**/*.ts',
    layers: [
      ['test/compatibility/', 'test/environments/', 'test/guides/', 'test/mutation/'],
      ['test/consistency/'],
      ['test/conformance/'],
      ['scripts/'],
      ['packages/client/test/', 'packages/core/test/', 'packages/mock-server/test/', 'packages/page/test/'],
      ['packages/client/test/support/'],
      // Every command-line program reads its arguments with `options.ts`.
      ['test/setup/', 'scripts/options.ts'],
      ['test/support/'],
    ],
    limitedTo: { 'test/support/': ['packages/core/src/', 'packages/client/src/', 'packages/mock-server/src/'] },
  },
]

let failed = false
for (const one of packages) {
  for (const { file, message } of checkLayers(one)) {
    console.error(`${one.root}/${file}: ${message}`)
    failed = true
  }
}
process.exitCode = failed ? 1 : 0
