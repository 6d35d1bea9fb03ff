/** Lists the third-party packages that a release bundles or depends on, as a CycloneDX document from `npm sbom`. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runNpmIn } from './commands.js'

const developmentProperty = 'cdx:npm:package:development'

interface Component {
  readonly 'bom-ref': string
  readonly name: string
  readonly version: string
  readonly properties?: readonly { readonly name: string; readonly value: string }[]
}

interface Dependency {
  readonly ref: string
  readonly dependsOn: readonly string[]
}

interface BillOfMaterials {
  readonly metadata: { readonly component: Component }
  readonly components: readonly Component[]
  readonly dependencies: readonly Dependency[]
}

/**
 * Returns the bill of materials as JSON text.
 * @param source the folder with the sources, built as a package
 * @param seconds the document's timestamp, in seconds since 1970
 */
export async function billOfMaterials(source: string, seconds: number): Promise<string> {
  const args = ['sbom', '--sbom-format', 'cyclonedx', '--package-lock-only']
  const all = JSON.parse(await runNpmIn(source, args)) as BillOfMaterials
  const bundled = new Set(JSON.parse(readFileSync(join(source, 'dist/bundled.json'), 'utf8')))
  const isShipped = ({ name, version, properties = [] }: Component) =>
    bundled.has(`${name}@${version}`) || !properties.some((one) => one.name === developmentProperty)
  const components = all.components.filter(isShipped).map(({ properties, ...one }) => {
    const others = properties?.filter(({ name }) => name !== developmentProperty)
    return { ...one, ...(others && { properties: others }) }
  })
  const excluded = new Set(
    all.components.filter((one) => !isShipped(one)).map((one) => one['bom-ref']),
  )
  const dependencies = all.dependencies
    .filter(({ ref }) => !excluded.has(ref))
    .map((one) => ({ ...one, dependsOn: one.dependsOn.filter((ref) => !excluded.has(ref)) }))
  const timestamp = new Date(seconds * 1_000).toISOString()
  // npm names the root component after its folder, so the name is replaced below.
  const { properties: _, ...release } = all.metadata.component
  const metadata = { ...all.metadata, timestamp, component: { ...release, name: 'rookery' } }
  const bill = { ...all, metadata, components, dependencies }
  // npm generates a random serial number. This one is derived from the content, to be reproducible.
  const serialNumber = `urn:uuid:${deriveUuidFromText(JSON.stringify({ ...bill, serialNumber: '' }))}`
  return `${JSON.stringify({ ...bill, serialNumber }, undefined, 2)}\n`
}

/** Derives a UUID from a hash of the text. It has version 8, which RFC 9562 reserves for custom schemes. */
function deriveUuidFromText(text: string): string {
  const hex = createHash('sha256').update(text).digest('hex')
  const parts = [
    hex.slice(0, 8),
    hex.slice(8, 12),
    `8${hex.slice(13, 16)}`,
    `8${hex.slice(17, 20)}`,
  ]
  return [...parts, hex.slice(20, 32)].join('-')
}
