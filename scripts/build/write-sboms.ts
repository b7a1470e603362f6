// The last step of `pnpm build`: writes each package's SBOM from the output of its bundlers.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readInlinedPackages } from '../packaging/inlined.ts'
import { createSbom, SBOM_FILE } from '../packaging/sbom.ts'
import { packageDirectory, PUBLIC_PACKAGES, readManifest } from '../packaging/workspace.ts'

for (const directory of PUBLIC_PACKAGES.map(packageDirectory)) {
  const { name, version, license } = readManifest(directory)
  const sbom = createSbom({ name, version: version!, license }, readInlinedPackages(join(directory, 'dist')))
  writeFileSync(join(directory, SBOM_FILE), `${JSON.stringify(sbom, undefined, 2)}\n`)
}
