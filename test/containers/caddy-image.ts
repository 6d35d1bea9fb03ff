/** Provides an image of Caddy for tests: the official one, or a local stand-in where Docker Hub cannot be reached. */
import { run, runOrThrow } from './commands.js'
import { nodeImage } from './engine.js'

/** The label with which tools/docker-engine.sh marks images that are for local tests only. */
const standInLabel = 'docker-engine.stand-in'
const standIn = 'rookery-caddy-stand-in'

/** Installs Debian's Caddy, with the file capability that the official image gives it. */
const install = [
  'apt-get update -q',
  'apt-get install -q -y --no-install-recommends caddy libcap2-bin',
  'setcap cap_net_bind_service=+ep /usr/bin/caddy',
].join(' && ')

/**
 * Returns the name of an image of Caddy that the engine has. A stand-in is made once and stays for later runs.
 * @param official The image that the Compose file names.
 */
export async function findCaddyImage(official: string): Promise<string> {
  if (await succeeds('image', 'inspect', official)) return official
  const format = `{{index .Config.Labels "${standInLabel}"}}`
  const base = await runOrThrow('docker', ['image', 'inspect', '-f', format, nodeImage])
  const isOffline = base.stdout.trim() === '1'
  if (!isOffline && (await succeeds('pull', official))) return official
  if (!(await succeeds('image', 'inspect', standIn))) await makeStandIn()
  return standIn
}

async function makeStandIn(): Promise<void> {
  const container = `${standIn}-${process.pid}`
  try {
    await runOrThrow('docker', ['run', '--name', container, nodeImage, 'sh', '-c', install])
    await runOrThrow('docker', [
      'commit',
      ...['--change', `LABEL ${standInLabel}=1`],
      ...['--change', 'CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile"]'],
      ...[container, standIn],
    ])
  } finally {
    await run('docker', ['rm', '--force', container])
  }
}

async function succeeds(...args: string[]): Promise<boolean> {
  return (await run('docker', args)).code === 0
}
