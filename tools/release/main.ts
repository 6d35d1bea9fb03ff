/** `npm run release`: parses the options, builds the release, and lists the resulting files. */
import { readdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { interruptedExitCode } from '../cluster/interruption.js'
import { createNarrator } from '../start/narrator.js'
import { architectures } from './image.js'
import { makeRelease } from './make-release.js'
import { ReleaseError } from './release-error.js'

const root = fileURLToPath(new URL('../../../', import.meta.url))

const options = await yargs(hideBin(process.argv))
  .scriptName('npm run release --')
  .usage(
    '$0 <version> [options]\n\nMakes a folder with everything that a release has: the npm package, container images, the chat ' +
      'page, release notes, a list of the included packages, and checksums. The same commit gives the same bytes. Publishes nothing.',
  )
  .example('$0 0.4.0', 'Write to release/0.4.0')
  .option('out', {
    type: 'string',
    requiresArg: true,
    describe: 'Folder to write to, new or empty',
    defaultDescription: 'release/VERSION',
  })
  .option('name', {
    type: 'string',
    requiresArg: true,
    default: 'rookery',
    describe: 'Name of the npm package, if you publish it under another one',
  })
  .option('image', {
    choices: [...architectures, 'none'] as const,
    array: true,
    nargs: 1,
    requiresArg: true,
    default: architectures,
    describe:
      'Build container images only for these; needs Docker, which may download the base image',
  })
  .option('draft', {
    type: 'boolean',
    default: false,
    describe: 'Allow a missing changelog and uncommitted changes, to try it out',
  })
  .demandCommand(
    1,
    1,
    'Missing version. For example: npm run release -- 0.4.0',
    'Give only one version.',
  )
  .strict()
  .parseAsync()

const version = String(options._[0]).replace(/^v/, '')
const folder = resolve(process.env.INIT_CWD ?? '.', options.out ?? join(root, 'release', version))
const printNotice = (line: string): void => void process.stderr.write(`${line}\n`)
const { tell } = createNarrator(printNotice)

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.once(signal, () => process.exit(interruptedExitCode))
}
try {
  const omitted = await makeRelease({
    root,
    version,
    folder,
    name: options.name,
    isDraft: options.draft,
    images: architectures.filter((one) => options.image.includes(one)),
    tell: (text) => tell('', text),
  })
  for (const [what, reason] of omitted) printNotice(`Left out: ${what} (${reason}).`)
  printNotice(`Nothing was published. The files are in ${folder}:`)
  for (const name of readdirSync(folder).sort()) {
    const megabytes = (statSync(join(folder, name)).size / 1_000_000).toFixed(1)
    process.stdout.write(`${megabytes.padStart(6)} MB  ${name}\n`)
  }
} catch (error) {
  if (!(error instanceof ReleaseError)) throw error
  printNotice(error.message)
  process.exitCode = 1
}
