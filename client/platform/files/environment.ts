/** Environment variables as they reach programs from shells, containers, and files saved on Windows. */

export type Environment = Readonly<Record<string, string | undefined>>

/**
 * One that is empty counts as not set. Files of variables may end their lines as Windows does, and `docker run --env-file` keeps
 * quotes.
 */
export function settingsIn(environment: Environment, prefix: string): Record<string, string> {
  const entries = Object.entries(environment).flatMap(([name, value = '']) => {
    if (!name.startsWith(prefix)) return []
    const trimmed = value.trim()
    const [, , quoted] = /^(["'])(.*)\1$/.exec(trimmed) ?? []
    const text = quoted ?? trimmed
    return text === '' ? [] : [[name, text] as const]
  })
  return Object.fromEntries(entries)
}

/** Of a service `rookery-node`, for example, with port 7470: `ROOKERY_NODE_PORT_7470_TCP_ADDR`. */
const serviceVariable =
  /(^|_)(SERVICE_HOST|SERVICE_PORT(_[A-Z0-9_]+)?|PORT(_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)?)$/

/** Whether Kubernetes, or a link between containers, has set it for every program that runs near a service. */
export function isOfService(variable: string): boolean {
  return serviceVariable.test(variable)
}
