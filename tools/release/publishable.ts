/** The package.json that others install. */

interface Manifest {
  readonly name: string
  readonly [key: string]: unknown
}

/** What only whoever has the sources needs. */
const ofSources = ['private', 'scripts', 'devDependencies', 'allowScripts', 'scarfSettings']

export function publishable(manifest: Manifest, name: string): Manifest {
  const kept = Object.entries(manifest).filter(([key]) => !ofSources.includes(key))
  // npm takes a name with a scope for a private one.
  return { ...Object.fromEntries(kept), name, publishConfig: { access: 'public' } }
}
