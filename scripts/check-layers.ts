// Checks that imports in the packages go down their layers, those of types too; exits 1 where one does not.
import { checkLayers, type LayeredPackage } from './layers.ts'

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
      ['clock.ts'],
    ],
  },
  {
    root: 'packages/mock-server/src',
    layers: [
      ['cli/'],
      ['index.ts', 'hosts/'],
      ['explore/'],
      ['thread/'],
      ['server/kube-server.ts'],
      ['hosts/fetch.ts'],
      ['server/server.ts'],
      ['server/pipeline/'],
      ['apiserver/filters/', 'apiserver/endpoints/'],
      ['server/controllers/', 'server/load.ts', 'server/backend.ts', 'control/'],
      ['server/loopback-client.ts', 'server/load-source.ts'],
      ['apiserver/endpoints/subresources/', 'apiserver/endpoints/virtual/', 'apiserver/storage/'],
      ['apiserver/endpoints/verbs/'],
      ['apiserver/admission/'],
      ['apiserver/patch/'],
      ['apiserver/scope.ts'],
      ['server/options.ts'],
      ['apiserver/endpoints/discovery/'],
      ['apiserver/registry/'],
      ['apiserver/admission/expressions/'],
      ['apiserver/apiextensions/'],
      ['lib/cel/'],
      ['apiserver/filters/audit/', 'apiserver/filters/authentication/'],
      ['apiserver/filters/authorization/'],
      ['apiserver/registry/validation/'],
      ['apiserver/endpoints/wire/'],
      ['apiserver/registry/tables/'],
      ['apiserver/resources/'],
      ['lib/go/'],
      ['lib/schema/'],
      ['lib/memoize.ts'],
    ],
  },
  { root: 'packages/client/src', layers: [['']] },
]

let failed = false
for (const one of packages) {
  for (const { file, message } of checkLayers(one)) {
    console.error(`${one.root}/${file}: ${message}`)
    failed = true
  }
}
process.exitCode = failed ? 1 : 0
