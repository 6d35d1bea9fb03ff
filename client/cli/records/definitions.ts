/** Defines the arguments and options of `records`, `resolve`, `sign` and `verify`. */
import type { Argv } from 'yargs'
import { lastOptionValue } from '../../platform/command-line/repeated-option.js'
import { requiredPositional, withAsOption, withNameArgument } from '../command-line.js'
import type { DefinitionContext } from '../definition-context.js'
import { booleanFlagOption, type GlobalArgv } from '../global-options.js'

function textOption(describe: string) {
  const coerce = lastOptionValue<string | undefined>
  return { type: 'string', requiresArg: true, coerce, describe } as const
}

export const inviteOption = textOption(
  'ask this federation, without a home: an invite or a website',
)
const queryOptions = {
  invite: inviteOption,
  owner: textOption('fail unless the name has the owner key with this fingerprint'),
}
const namespaceOption = textOption('the purpose of the signature (default: file)')
const lifetimeOption = textOption(
  'how long the records last without a renewal: 1h to 90d (at first: 1w)',
)
const typeDescription = 'nym, ssh, age, url, text, or your own x-…'

const loadRecords = () => import('./records.js')
const loadSignatures = () => import('./signatures.js')

export function defineRecordCommands(y: GlobalArgv, context: DefinitionContext): GlobalArgv {
  const { env, running, run } = context
  return defineRecordsCommand(y, context)
    .command(
      'resolve <name> [type]',
      'show the verified records of a name',
      (c) =>
        withNameArgument(c, 'the name, or NAME@SITE')
          .positional('type', { type: 'string', describe: 'print only the values of this type' })
          .options(queryOptions)
          .example('$0 resolve shop nym', 'print the Nym address of shop'),
      (o) => run(loadRecords().then((m) => m.resolveAndPrint(running(o), o))),
    )
    .command(
      'sign <file>',
      'sign a file as your name',
      (c) =>
        withAsOption(c, env)
          .positional('file', requiredPositional('the file to sign'))
          .option('namespace', namespaceOption)
          .option('out', textOption('where to write the signature, or - (default: FILE.sig)'))
          .option('force', booleanFlagOption('overwrite an existing signature')),
      (o) => run(loadSignatures().then((m) => m.signFile(running(o), o))),
    )
    .command(
      'verify <file> [signature]',
      'check which name has signed a file',
      (c) =>
        c
          .positional('file', requiredPositional('the signed file'))
          .positional('signature', {
            type: 'string',
            describe: 'its signature (default: FILE.sig)',
          })
          .option('signer', textOption('fail unless this NAME or NAME@SITE has signed'))
          .option('namespace', namespaceOption)
          .options(queryOptions),
      (o) => run(loadSignatures().then((m) => m.verifyFile(running(o), o))),
    )
}

function withValueArguments<T>(y: Argv<T>) {
  return y
    .positional('type', requiredPositional(typeDescription))
    .positional('value', { type: 'string', array: true, default: [], describe: 'the value' })
    .option('file', textOption('read the values from this file, one on each line'))
    .option('lifetime', lifetimeOption)
}

function defineRecordsCommand(y: GlobalArgv, { env, running, run }: DefinitionContext): GlobalArgv {
  return y.command('records', 'publish an address or a key under your name', (c) =>
    withAsOption(c, env)
      .command(
        ['list', '$0'],
        'show your records as others see them',
        (d) => d,
        (o) => run(loadRecords().then((m) => m.listOwnRecords(running(o), o.as))),
      )
      .command(
        'set <type> [value..]',
        'replace the records of a type',
        (d) => withValueArguments(d),
        (o) => run(loadRecords().then((m) => m.publishValues(running(o), 'records.set', o))),
      )
      .command(
        'add <type> [value..]',
        'add a record to those of its type',
        (d) => withValueArguments(d),
        (o) => run(loadRecords().then((m) => m.publishValues(running(o), 'records.add', o))),
      )
      .command(
        'remove <type>',
        'remove the records of a type',
        (d) => d.positional('type', requiredPositional(typeDescription)),
        (o) => run(loadRecords().then((m) => m.removeRecords(running(o), o.as, o.type))),
      )
      .command(
        'renew',
        'sign your records again',
        (d) => d.option('lifetime', lifetimeOption),
        (o) => run(loadRecords().then((m) => m.renewRecords(running(o), o))),
      )
      .example('$0 records set ssh --file key.pub', 'publish an SSH key')
      .epilogue('Records are public. A Nym address shows everybody which gateway it uses.'),
  )
}
