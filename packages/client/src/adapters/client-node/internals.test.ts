import { expect, it } from 'vitest'
import { clientNodeVersions } from '../../../test/support/client-node-versions.ts'
import { checkInternals } from './internals.ts'

it.each(clientNodeVersions)('finds the private members of client-node %s, and names one that is missing', (_, k8s) => {
  checkInternals(k8s)
  for (const member of ['authenticators', 'custom_authenticators']) {
    class KubeConfig extends k8s.KubeConfig {
      constructor() {
        super()
        Reflect.deleteProperty(this, member)
      }
    }
    expect(() => checkInternals({ ...k8s, KubeConfig })).toThrow(`has changed KubeConfig.${member}`)
  }
  expect(() => checkInternals({ ...k8s, VersionApi: Object as never })).toThrow('has changed VersionApi.api')
})
