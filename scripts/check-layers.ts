// Checks that imports in the packages go down their layers, those of types too; exits 1 where one does not.
import { checkLayers, type LayeredPackage } from './layers.ts'

const packages: readonly LayeredPackage[] = [
  {
    root: 'packages/core/src',
    layers: [
      ['index.ts', 'apiserver.ts', 'testing.ts', 'contract.ts', 'etcd.ts'],
      ['testing/', 'deprecated/'],
      ['delegator/'],
      ['cacher/'],
      ['storage/'],
      ['metrics/', 'features/'],
      ['apimachinery/'],
      ['clock.ts'],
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
      // An API client, which the server loads on demand.
      ['cluster/'],
      // The request path. `apiserver/` itself has no entry, so a new file or folder in it fails until it gets one.
      ['apiserver/filters/'],
      ['apiserver/endpoints/'],
      ['apiserver/admission/'],
      ['apiserver/registry/'],
      ['apiserver/expressions/'],
      ['apiserver/apiextensions/'],
      ['apiserver/patch/'],
      ['apiserver/storage/'],
      // The parts that several steps use.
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
      // Built on the public API, so it lies above the other entry points.
      ['extension/manifests/'],
      ['extension/migration/'],
      ['extension/resource/'],
      ['extension/webhooks/'],
      // The entry points.
      [''],
      // The old API wraps the new one.
      ['compat/'],
      ['operator/'],
      ['integrations/'],
      // `makeKubeClient` and `makeInformer` select this profile.
      ['compat/client-node-profile.ts'],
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
      // The request for a pod's subresource, which the folders above share.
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
      // `session.fetch` makes the session class depend on the fetch adapter.
      ['session/fresh-read-session.ts'],
      ['adapters/'],
      ['session/session-core.ts', 'session/retry-attempts.ts'],
      ['session/request/'],
      ['session/pin/'],
      ['session/token/'],
      ['session/tracker/'],
      // The options, events and exchange types that the folders above share.
      ['session/'],
      ['retry/'],
      ['protocol/'],
      ['registries/'],
      ['lib/'],
      // Only types: the deprecated members that public interfaces inherit.
      ['compat/deprecated-members.ts'],
    ],
    // The public classes, which translate released names and options before they call the code below.
    openTo: { 'compat/': ['session/fresh-read-session.ts', 'api/kube-client.ts', 'controller/controller.ts'] },
    // The public API, the process-wide registries, and helpers that know nothing of the client. A migration also needs
    // the retry loop, which is not public.
    limitedTo: { 'extension/': ['index.ts', 'types.ts', 'registries/', 'lib/', 'api/transport/outlast.ts'] },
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
]

let failed = false
for (const one of packages) {
  for (const { file, message } of checkLayers(one)) {
    console.error(`${one.root}/${file}: ${message}`)
    failed = true
  }
}
process.exitCode = failed ? 1 : 0
