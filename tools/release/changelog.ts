/** Extracts one version's section from CHANGELOG.md. */

/** Returns the section's text without its heading, or undefined if the section is missing or empty. */
export function changelogSectionOf(changelog: string, version: string): string | undefined {
  const [, ...sections] = changelog.split(/^## /m)
  const found = sections.find((one) => one.split('\n', 1)[0]?.trim() === version)
  const text = found?.slice(found.indexOf('\n')).trim()
  return text ? `${text}\n` : undefined
}
