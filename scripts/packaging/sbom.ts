// A CycloneDX 1.6 software bill of materials for a tarball: https://cyclonedx.org/docs/1.6/json/
import type { InlinedPackage } from './inlined.ts'

/** The SBOM's path within a package and its tarball. */
export const SBOM_FILE = 'dist/sbom.cdx.json'

interface Component {
  readonly type: 'library'
  readonly 'bom-ref': string
  readonly name: string
  readonly version: string
  readonly purl: string
  readonly licenses?: readonly { readonly expression: string }[]
}

export interface Sbom {
  readonly bomFormat: 'CycloneDX'
  readonly specVersion: '1.6'
  readonly version: 1
  readonly metadata: { readonly component: Component }
  readonly components: readonly Component[]
  readonly dependencies: readonly { readonly ref: string; readonly dependsOn: readonly string[] }[]
}

/**
 * Lists only the code inside the tarball. The versions of declared dependencies are chosen at installation, so they are
 * in the user's lockfile. There is no timestamp or serial number, which keeps the build reproducible.
 */
export function createSbom(subject: InlinedPackage, inlined: readonly InlinedPackage[]): Sbom {
  const component = componentOf(subject)
  const components = inlined.map(componentOf)
  return {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component },
    components,
    dependencies: [{ ref: component.purl, dependsOn: components.map(({ purl }) => purl) }],
  }
}

function componentOf({ name, version, license }: InlinedPackage): Component {
  const purl = `pkg:npm/${name.replace(/^@/, '%40')}@${encodeURIComponent(version)}`
  const licenses = license === undefined ? {} : { licenses: [{ expression: license }] }
  return { type: 'library', 'bom-ref': purl, name, version, purl, ...licenses }
}
