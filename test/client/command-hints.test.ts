/** Tests the layout of the help, hints at the right command or option, `--yes`, and repeated options. */
import t from 'tap'
import yargs from 'yargs'
import { createGlobalParser } from '../../client/cli/global-options.js'
import { addHomeOption } from '../../client/cli/suggested-commands.js'
import { keepLastOptionValues } from '../../client/platform/command-line/repeated-option.js'
import { runInProcess } from '../node/support/program.js'
import { matches } from '../support/matches.js'
import { helpOf, rookeryInProcess } from './rookery-in-process.js'

t.test('the help begins with five commands, and lists global options last', async (t) => {
  const [, first = ''] = (await helpOf([])).stdout.split('\n\n')
  t.equal(first.match(/(?<=^ {2}rookery )\w+/gm)?.join(' '), 'init register send inbox chat')
  for (const { stdout } of [
    await helpOf(['send']),
    await helpOf(['group', 'link']),
    await runInProcess(['backup', '--help']),
  ]) {
    t.match(stdout, /^Positionals:.*^Options:.*^Everywhere:/ms)
  }
  t.match((await helpOf(['group'])).stdout, /^Commands:\n {2}rookery group create/m)
})

t.test('words of other messengers point to the right command', async (t) => {
  for (const [typed, stderr] of [
    ['read', /^Unknown command: read\. .*rookery inbox/],
    ['read bob --all', /rookery inbox/],
    ['--home x block bob', /^Unknown command: block\. .*rookery contacts block --home x NAME/],
    ['report bob', /rookery contacts report NAME/],
    ['lookup bob read', /^Unknown argument: read \(see/],
    ['doctro', /Did you mean doctor\?/],
  ] as const) {
    matches(t, await rookeryInProcess(typed.split(' ')), { exitCode: 2, stderr }, typed)
  }
})

t.test('a hint has --home once, and only for this device', async (t) => {
  t.equal(addHomeOption(addHomeOption('rookery home add', 'x'), 'x'), 'rookery home add --home x')
  const elsewhere = 'On the other device, run: rookery devices bring'
  t.equal(addHomeOption(elsewhere, 'x'), elsewhere)
})

t.test('a repeated number is not added up', async (t) => {
  const typed = 'run --timeout 3 --timeout=1 --receiptDelay 5 --receipt-delay 1.0'.split(' ')
  matches(t, await createGlobalParser(typed, {}).command('run', '').parse(), {
    timeout: 1,
    receiptDelay: 1,
  })
  const argv = 'run --n 3 --n 0 --data a --data b --api 2 --api 1 -- --n 9'.split(' ')
  const parser = keepLastOptionValues(yargs(argv), argv, ['number', 'string']).command('run', '', {
    n: { type: 'number' },
    data: { type: 'string' },
    api: { type: 'string', array: true },
  })
  matches(t, await parser.parse(), { n: 0, data: 'b', api: ['2', '1'] })
  for (const option of ['--admission-bits', '--config', '--data']) {
    const { stderr } = await runInProcess(['init', option, '3', option, '1'])
    t.match(stderr, /can only be given once/, option)
  }
})

t.test('commands that may ask have --yes', async (t) => {
  for (const command of [
    'group invite',
    'group let-in',
    'devices add',
    'rotate',
    'recover',
    'federation accept',
  ]) {
    t.match((await helpOf(command.split(' '))).stdout, /^ +--yes/m, command)
  }
})
