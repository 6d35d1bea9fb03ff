/** Finds ports that nodes keep. They are written into the manifest, so they must still be free at the next start. */
import { randomInt } from 'node:crypto'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { writeDurably } from '../../node/keys/durable-file.js'
import { ClusterError } from './cluster-error.js'

/** The start of the range, which lies below the ephemeral ports that systems assign to outgoing connections. */
const portMin = 20_000
const portMax = 32_000
const attemptsMax = 1_000

/**
 * Finds free ports on 127.0.0.1, consecutive ones where possible, and reserves them.
 * @param avoid ports that are reserved for something else
 * @throws ClusterError if there are not enough
 */
export async function findFreePorts(
  count: number,
  avoid: readonly number[] = [],
): Promise<number[]> {
  const found: number[] = []
  let port = randomInt(portMin, portMax)
  for (let attempt = 0; found.length < count; attempt++) {
    if (attempt === attemptsMax) {
      throw new ClusterError(`No ${count} free ports were found on 127.0.0.1.`)
    }
    port = port >= portMax ? portMin : port + 1
    if (!avoid.includes(port) && (await reservePort(port)) && (await isPortFree(port)))
      found.push(port)
  }
  return found
}

/**
 * Keeps `findFreePorts` from returning a TCP port, in any process, until this process ends. A node takes seconds to start
 * and may be stopped, and another cluster would find its port free. The lock is the UDP port of the same number.
 * @returns false if the port is reserved already
 */
export async function reservePort(port: number): Promise<boolean> {
  const socket = createSocket('udp4').unref()
  try {
    socket.bind({ address: '127.0.0.1', port, exclusive: true })
    await once(socket, 'listening')
    return true
  } catch {
    socket.close()
    return false
  }
}

/** Returns the port stored in a file. If the file has none yet, a free port is chosen and stored. */
export async function loadOrAllocatePort(file: string): Promise<number> {
  const kept = existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0
  if (Number.isInteger(kept) && kept > 0 && kept < 65_536) return kept
  const [port = 0] = await findFreePorts(1)
  writeDurably(file, `${port}\n`, { replace: true })
  return port
}

/**
 * Returns the port stored in a file for each of `names`. A name gets a new port if it has none yet, or if another
 * program has taken its port.
 * @param avoid ports that are reserved for something else
 */
export async function loadOrAllocatePorts(
  file: string,
  names: readonly string[],
  avoid: readonly number[],
): Promise<ReadonlyMap<string, number>> {
  const ports = new Map<string, number>()
  for (const [name, port] of Object.entries(readStoredPorts(file))) {
    const isPort = Number.isInteger(port) && port > 0 && port < 65_536
    const isReusable = names.includes(name) && isPort && !avoid.includes(port)
    if (isReusable && (await isPortFree(port))) ports.set(name, port)
  }
  const missing = names.filter((name) => !ports.has(name))
  if (missing.length === 0) return ports
  const fresh = await findFreePorts(missing.length, [...avoid, ...ports.values()])
  for (const [i, name] of missing.entries()) ports.set(name, fresh[i] ?? 0)
  writeDurably(file, `${JSON.stringify(Object.fromEntries(ports))}\n`, { replace: true })
  return ports
}

/** Returns the ports in a file, or none if the file is missing or damaged. */
function readStoredPorts(file: string): Readonly<Record<string, number>> {
  try {
    return JSON.parse(readFileSync(file, 'utf8')) ?? {}
  } catch {
    return {}
  }
}

export async function isPortFree(port: number): Promise<boolean> {
  const server = createServer()
  try {
    server.listen({ host: '127.0.0.1', port, exclusive: true })
    await once(server, 'listening')
    return true
  } catch {
    return false
  } finally {
    server.close()
  }
}
