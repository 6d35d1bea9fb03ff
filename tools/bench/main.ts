/**
 * `npm run bench`: runs the benchmarks, and compares each figure with a limit or with a reference figure from the same
 * run.
 */
import { writeFileSync } from 'node:fs'
import process from 'node:process'
import yargs from 'yargs'
import { hideBin } from 'yargs/helpers'
import { interruptedExitCode } from '../cluster/interruption.js'
import { benchBallots } from './ballots.js'
import { benchCatchUp } from './catch-up.js'
import { benchCheckpoints, checkpointParts } from './checkpoints/index.js'
import { benchCluster } from './cluster.js'
import { benchDashboard } from './dashboard.js'
import { benchFiles } from './files.js'
import { benchGrowth } from './growth.js'
import { benchMail } from './mail.js'
import {
  describeMachine,
  formatGrowthTable,
  formatTable,
  meetsTarget,
  type Row,
  ratioToReference,
} from './measure.js'
import { benchMessages } from './messages.js'
import { benchNames } from './names.js'
import { benchNode } from './node.js'
import { benchNymchat } from './nymchat.js'
import { benchOutage } from './outage.js'
import { benchPictures } from './pictures.js'
import { benchOnPublicLikeMixnet, publicParts } from './public/index.js'
import { benchRecovery } from './recovery.js'
import { benchResolve } from './resolve.js'
import { benchResponder } from './responder/index.js'
import { benchConsensusRules } from './rules.js'
import { benchNameServiceOverMixnet } from './service.js'
import { benchSphinx } from './sphinx.js'
import { benchTransport } from './transport.js'
import { benchWeb } from './web.js'

const sections = {
  rules: benchConsensusRules,
  sphinx: benchSphinx,
  carrier: benchTransport,
  responder: benchResponder,
  node: benchNode,
  messages: benchMessages,
  nymchat: benchNymchat,
  names: benchNames,
  ballots: benchBallots,
  service: benchNameServiceOverMixnet,
  resolve: benchResolve,
  mail: benchMail,
  files: benchFiles,
  pictures: benchPictures,
  outage: benchOutage,
  public: benchOnPublicLikeMixnet,
  web: benchWeb,
  dashboard: benchDashboard,
  cluster: benchCluster,
  'catch-up': benchCatchUp,
  checkpoints: benchCheckpoints,
  recovery: benchRecovery,
  growth: benchGrowth,
} as const
type Section = keyof typeof sections
const names = Object.keys(sections) as Section[]

const options = await yargs(hideBin(process.argv))
  .scriptName('npm run bench --')
  .usage('$0 [sections..]\n\nMeasures these sections, or all except responder.')
  .positional('sections', { choices: names })
  .option('json', {
    type: 'string',
    describe: 'Also write the figures to this file',
    requiresArg: true,
  })
  .option('large', {
    type: 'boolean',
    default: false,
    describe: 'In growth, also store five million names: 15 minutes more, and 8 GB of disk',
  })
  .option('names', {
    type: 'number',
    default: 10_000,
    describe: 'In recovery, the number of names; a million need 11 GB of disk',
  })
  .option('requests', {
    type: 'number',
    default: 100_000,
    describe: 'In responder, the number of requests over which the memory is measured',
  })
  .option('part', {
    type: 'string',
    array: true,
    choices: [...publicParts, ...checkpointParts],
    describe: 'In public and checkpoints, measure only these parts',
  })
  .strictOptions()
  .version(false)
  .parseAsync()

const chosen = options._.map(String)
const unknown = chosen.filter((name) => !names.includes(name as Section))
if (unknown.length > 0) {
  process.stderr.write(`Unknown section: ${unknown.join(', ')}. Use ${names.join(', ')}.\n`)
  process.exit(2)
}
// Exits at once on a signal. No cleanup needs waiting for: child processes and temporary folders are removed on exit.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.once(signal, () => process.exit(interruptedExitCode))
}
const machineInfo = describeMachine()
process.stdout.write(
  `${Object.entries(machineInfo)
    .map(([key, value]) => `${key}: ${value}`)
    .join(', ')}\n`,
)
const rows: Row[] = []
for (const name of names) {
  if (chosen.length > 0 ? !chosen.includes(name) : name === 'responder') continue
  process.stderr.write(`measuring ${name} …\n`)
  rows.push(...(await sections[name](options)))
}
const growthRows = rows.filter(({ sizes }) => sizes !== undefined)
const others = rows.filter(({ sizes }) => sizes === undefined)
if (others.length > 0) process.stdout.write(`\n${formatTable(others)}\n`)
if (growthRows.length > 0) process.stdout.write(`\n${formatGrowthTable(growthRows)}\n`)
if (options.json !== undefined) {
  const figures = rows.map((one) => ({
    ...one,
    ratio: ratioToReference(one),
    met: meetsTarget(one),
  }))
  writeFileSync(
    options.json,
    `${JSON.stringify({ machine: machineInfo, rows: figures }, undefined, 2)}\n`,
  )
}
