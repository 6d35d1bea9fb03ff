/** The service demo: an echo service publishes its address, and a client that knows only the name follows it. */
import { spawn } from 'node:child_process'
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { unlessAborted } from '../../client/core/deadlines.js'
import { version } from '../../client/library/report/version.js'
import { initCommandLineUser } from '../people/newcomer.js'
import { runInFolderForStdout, runNpmIn } from '../release/commands.js'
import { shortAddress } from '../start/narrator.js'
import type { StoryOptions } from './run-story.js'

const lineTimeoutMs = 300_000

const clientSource = `import { openNames } from 'rookery/names'
import { connectToLocalMixnet } from './plain-sdk.js'

const [invite, apiUrl] = process.argv.slice(2)
const names = await openNames({ invite, mixnet: { kind: 'local', apiUrl } })
const nym = await connectToLocalMixnet(apiUrl, (reply) => process.stdout.write(Buffer.from(reply) + '\\n'))
for await (const { resolved } of names.watch('echo', { intervalMs: 2000 })) {
  const address = resolved?.values.nym?.[0]
  if (address) await nym.send_anonymous_message(Buffer.from('hello'), address, 20)
}
`

interface Program {
  /** Resolves with the next line of the output that contains `text`. */
  lineWith(text: string): Promise<string>
  stop(): void
}

export async function runServiceStory(options: StoryOptions): Promise<{ gateways: string[] }> {
  const { cluster, narrator, directory, interrupted: signal } = options
  narrator.tell('package', 'is built, and installed in an empty folder')
  const clientFile = await unlessAborted(installClient(directory), signal)
  narrator.say(`\n${clientSource}`)
  await cluster.startAll()
  const { invite = '' } = cluster
  const { apiUrl } = cluster.mixnet
  const folder = join(directory, 'echo')
  const owner = await initCommandLineUser({ name: 'echo', folder, invite, apiUrl, signal })
  await owner.expect(0, 'register', 'echo')
  narrator.tell('owner', 'rookery register echo')
  const client = startProgram([clientFile, invite, apiUrl], signal)
  const gateways: string[] = []
  for (const gateway of cluster.mixnet.gateways) {
    const service = startProgram([builtFile('echo-service.js'), apiUrl, gateway], signal)
    const address = await service.lineWith(`@${gateway}`)
    narrator.tell('service', `${gateways.length > 0 ? 'moves to' : 'starts at'} gateway ${gateway}`)
    await owner.expect(0, 'records', 'set', 'nym', address)
    narrator.tell('owner', `rookery records set nym ${shortAddress(address)}`)
    narrator.tell('client', await client.lineWith(`hello (echoed at ${gateway})`))
    gateways.push(gateway)
    service.stop()
  }
  client.stop()
  return { gateways }
}

function builtFile(path: string): string {
  return fileURLToPath(new URL(path, import.meta.url))
}

/** Returns the path of the client, in a folder that has only the installed package and the wrapper of the plain SDK. */
async function installClient(directory: string): Promise<string> {
  const [release, app] = [join(directory, 'release'), join(directory, 'client')]
  const args = [builtFile('../release/main.js'), version, '--draft', '--image', 'none']
  await runInFolderForStdout(directory, process.execPath, [...args, '--out', release])
  mkdirSync(app)
  writeFileSync(join(app, 'package.json'), '{ "private": true, "type": "module" }')
  await runNpmIn(app, ['install', '--prefer-offline', join(release, `rookery-${version}.tgz`)])
  copyFileSync(builtFile('plain-sdk.js'), join(app, 'plain-sdk.js'))
  writeFileSync(join(app, 'client.js'), clientSource)
  return join(app, 'client.js')
}

function startProgram(args: readonly string[], signal: AbortSignal): Program {
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  const stop = (): void => void child.kill()
  process.once('exit', stop)
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  return {
    stop,
    async lineWith(text) {
      const timer = setTimeout(stop, lineTimeoutMs)
      try {
        for (;;) {
          const { value, done } = await unlessAborted(lines.next(), signal)
          if (done) throw new Error(`${args[0]} has not printed: ${text}`)
          if (value.includes(text)) return value
        }
      } finally {
        clearTimeout(timer)
      }
    },
  }
}
