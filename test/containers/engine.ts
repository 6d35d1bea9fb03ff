/** Finds a container engine for tests: the machine's own, or one that is installed and started if that is allowed. */
import { fileURLToPath } from 'node:url'
import { repositoryFile } from '../support/vectors.js'
import { run } from './commands.js'

const script = fileURLToPath(repositoryFile('tools/docker-engine.sh'))

/**
 * The base image for the tests, with the major version of this Node.js, so that tools/docker-engine.sh can build a
 * local stand-in for it.
 */
export const nodeImage = `node:${process.versions.node.split('.')[0]}-bookworm-slim`
const environment = { DOCKER_ENGINE_BASE: nodeImage }

export type Engine =
  | { readonly present: true; readonly version: string; stop(): Promise<void> }
  | { readonly present: false; readonly reason: string }

/**
 * Finds an engine. Installing and starting one changes the machine, so that happens only with
 * ROOKERY_DOCKER_ENGINE=start, which CI sets. `stop` stops only an engine that was started here.
 */
export async function findEngine(): Promise<Engine> {
  const before = await run('bash', [script, 'status'], { environment })
  const mayStart = process.env.ROOKERY_DOCKER_ENGINE === 'start'
  let stop = async () => {}
  if (before.code !== 0 && mayStart) {
    const started = await run('bash', [script, 'start'], { environment, secondsMax: 600 })
    stop = async () => void (await run('bash', [script, 'stop']))
    if (started.code !== 0) {
      await stop()
      return { present: false, reason: `no engine could be started: ${lastLine(started.said)}` }
    }
  } else if (before.code !== 0) {
    const way = 'ROOKERY_DOCKER_ENGINE=start installs and starts one, as root'
    return { present: false, reason: `${lastLine(before.said)} (${way})` }
  }
  const image = await run('docker', ['image', 'inspect', nodeImage])
  const pulled = image.code === 0 ? image : await run('docker', ['pull', nodeImage])
  if (pulled.code !== 0) {
    await stop()
    return { present: false, reason: `no ${nodeImage}: ${lastLine(pulled.said)}` }
  }
  const { stdout } = await run('docker', ['version', '--format', '{{.Server.Version}}'])
  return { present: true, version: stdout.trim(), stop }
}

function lastLine(text: string): string {
  return text.trim().split('\n').at(-1) ?? ''
}
