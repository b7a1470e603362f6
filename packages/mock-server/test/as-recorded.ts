import { FeatureGates } from '@freshread/core'
import { oracleVersion } from '../../../test/support/real-server/files.ts'
import { withCapabilities } from '../src/lib/validation/capabilities.ts'

const gates = new FeatureGates({ emulatedVersion: oracleVersion })

/** Runs a validation as the version that the recordings come from, instead of the default one. */
export function asRecorded<T>(validate: () => T): T {
  const emulatedMinor = Number(oracleVersion.split('.')[1])
  return withCapabilities({ enabled: (gate) => gates.enabled(gate), emulatedMinor }, validate)
}
