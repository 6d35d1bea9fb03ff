/** Reads environment variables, tolerating the quirks of shells, containers and files saved on Windows. */

export type Environment = Readonly<Record<string, string | undefined>>

/**
 * Returns the variables whose names begin with `prefix`. An empty variable counts as unset. Values are trimmed and
 * unquoted, because env files may have Windows line endings and `docker run --env-file` keeps quotes.
 */
export function readPrefixedVariables(
  environment: Environment,
  prefix: string,
): Record<string, string> {
  const entries = Object.entries(environment).flatMap(([name, value = '']) => {
    if (!name.startsWith(prefix)) return []
    const trimmed = value.trim()
    const [, , quoted] = /^(["'])(.*)\1$/.exec(trimmed) ?? []
    const text = quoted ?? trimmed
    return text === '' ? [] : [[name, text] as const]
  })
  return Object.fromEntries(entries)
}

/**
 * Matches variables such as `ROOKERY_NODE_PORT_7470_TCP_ADDR`, which describes port 7470 of a service named
 * `rookery-node`.
 */
const serviceVariable =
  /(^|_)(SERVICE_HOST|SERVICE_PORT(_[A-Z0-9_]+)?|PORT(_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)?)$/

/**
 * Whether this is one of the service discovery variables that Kubernetes or a container link sets for every nearby
 * program.
 */
export function isServiceDiscoveryVariable(variable: string): boolean {
  return serviceVariable.test(variable)
}
