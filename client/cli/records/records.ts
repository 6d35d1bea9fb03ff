/** The commands `records` and `resolve`. */
import { resolve } from 'node:path'
import { countWithNoun } from '../../../proto/basics/count-with-noun.js'
import { quoteTruncated } from '../../../proto/basics/truncate.js'
import { ClientError } from '../../library/helpers.js'
import { expandTilde } from '../../platform/files/folders.js'
import { readTextFile } from '../../platform/files/text-file.js'
import { UsageError } from '../../rpc/failures.js'
import type { HomeCalls } from '../../rpc/home-calls.js'
import { requiringCurrentHome } from '../../rpc/older-home.js'
import type { ResultOf } from '../../rpc/server/methods.js'
import { parseLifetimeMs } from '../../tui/text/lifetime.js'
import { formatLabelValueTable } from '../../tui/text/table.js'
import type { CommandContext } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { withHomeCalls } from '../home-calls.js'
import { recordFileBytesMax } from '../limits.js'
import { parseQueryTarget, withQueryCalls } from '../query-calls.js'

type Resolved = ResultOf<'resolve'>

interface ResolveArguments {
  readonly name: string
  readonly type: string | undefined
  readonly invite: string | undefined
  readonly owner: string | undefined
}

interface PublishArguments {
  readonly as: string | undefined
  readonly lifetime: string | undefined
}

interface ValueArguments extends PublishArguments {
  readonly type: string
  readonly value: readonly string[]
  readonly file: string | undefined
}

/** With a type, only its values go to stdout, so that a script can use them. */
export function resolveAndPrint(
  context: CommandContext,
  { name: input, type, invite, owner }: ResolveArguments,
): Promise<ExitCode> {
  const { name, federation } = parseQueryTarget(input, invite)
  return withQueryCalls(context, federation, async (calls) => {
    context.feedback.doing('Resolving the name')
    const resolved = await requiringCurrentHome(
      calls.ask('resolve', { name, ...(owner !== undefined && { owner }) }),
    )
    if (type === undefined) return printRecords(context, resolved)
    const records = resolved.records.filter((one) => one.type === type)
    if (records.length === 0)
      throw new ClientError(
        'no-records',
        `'${name}' has no record of type ${quoteTruncated(type)}.`,
      )
    context.print(
      { ok: true, ...resolved, records },
      records.map(({ value }) => value),
    )
    return exitCodes.ok
  })
}

export function listOwnRecords(context: CommandContext, as: string | undefined): Promise<ExitCode> {
  return withHomeCalls(context, { as, uses: 'names' }, async ({ ask, name }) => {
    context.feedback.doing('Asking your home nodes')
    return printRecords(context, await requiringCurrentHome(ask('resolve', { name })))
  })
}

export async function publishValues(
  context: CommandContext,
  method: 'records.set' | 'records.add',
  given: ValueArguments,
): Promise<ExitCode> {
  const params = { type: given.type, values: readValues(context, given), ...lifetimeOf(given) }
  if (given.type === 'nym') {
    context.feedback.show(
      'Warning: a Nym address shows everybody its gateway, and that gateway knows the network address behind it.',
    )
  }
  return publish(context, given.as, ({ ask }) => ask(method, params))
}

export function removeRecords(
  context: CommandContext,
  as: string | undefined,
  type: string,
): Promise<ExitCode> {
  return publish(context, as, ({ ask }) => ask('records.remove', { type }))
}

export function renewRecords(context: CommandContext, given: PublishArguments): Promise<ExitCode> {
  const params = lifetimeOf(given)
  return publish(context, given.as, ({ ask }) => ask('records.renew', params))
}

function publish(
  context: CommandContext,
  as: string | undefined,
  change: (calls: HomeCalls) => Promise<Resolved>,
): Promise<ExitCode> {
  return withHomeCalls(context, { as }, async (calls) => {
    context.feedback.doing('Publishing the records')
    const published = await requiringCurrentHome(change(calls))
    printRecords(context, published)
    if (published.records.length > 0 && !context.options.json)
      context.feedback.show('On this device, serve, chat and inbox renew these records.')
    return exitCodes.ok
  })
}

function lifetimeOf({ lifetime }: PublishArguments): { readonly lifetimeMs?: number } {
  return lifetime === undefined ? {} : { lifetimeMs: parseLifetimeMs(lifetime) }
}

function readValues({ terminal }: CommandContext, { type, value, file }: ValueArguments): string[] {
  if ((file === undefined) === (value.length === 0))
    throw new UsageError('Give either a value or --file.')
  if (file === undefined) return [value.join(' ')]
  const path = resolve(terminal.folder, expandTilde(file))
  const text = readTextFile(path, { what: `The file ${path}`, bytesMax: recordFileBytesMax })
  const hasComments = type === 'ssh' || type === 'age'
  return text
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !(hasComments && line.startsWith('#')))
}

function printRecords({ print }: CommandContext, resolved: Resolved): ExitCode {
  const { name, owner, records, expiresAt, storedAt, homeNodes } = resolved
  // The records are indented, because a type could have the name of a label.
  const lines = formatLabelValueTable(records.map(({ type, value }) => [type, value]))
  print(
    { ok: true, ...resolved },
    formatLabelValueTable([
      ['name', name],
      ['owner key', owner],
      ['valid until', expiresAt],
      ['stored at', `${storedAt} of ${countWithNoun(homeNodes, 'home node')}`],
      ['records', lines.length > 0 ? lines : 'none'],
    ]),
  )
  return exitCodes.ok
}
