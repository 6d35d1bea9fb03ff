/** Creates the package.json that is published. */

interface PackageJson {
  readonly name: string
  readonly [key: string]: unknown
}

/** The fields that are needed only when working on the sources. */
const developmentFields = ['private', 'scripts', 'devDependencies', 'allowScripts']

export function toPublishedManifest(manifest: PackageJson, name: string): PackageJson {
  const kept = Object.entries(manifest).filter(([key]) => !developmentFields.includes(key))
  // Without `access: 'public'`, npm treats a scoped package as private.
  return { ...Object.fromEntries(kept), name, publishConfig: { access: 'public' } }
}
