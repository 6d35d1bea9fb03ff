/**
 * The commands for names and the federation: `init`, `register`, `rotate`, `retire`, `lookup`, `nodes` and `whoami`.
 * Each returns its exit code and throws on failure.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { counted } from '../../proto/basics/count-with-noun.js'
import { ClientError, formatInvite, newestOf, normalName } from '../library/helpers.js'
import { defaultHome } from '../library/home.js'
import type { Assurance } from '../library/index.js'
import { presenceData } from '../rpc/answers/node-data.js'
import { hereOrThere, needsHomeAlone } from '../rpc/connection/home-elsewhere.js'
import type { HomeCalls } from '../rpc/home-calls.js'
import type { AnswerOf } from '../rpc/server/methods.js'
import { table } from '../tui/text/table.js'
import { type ExitCode, exitCodes } from './exit-codes.js'
import { withCalls } from './home-calls.js'
import { fetchInvite, inviteAddress } from './invite-site.js'
import { inviterIn, keepInviter, takeInviter } from './inviter.js'
import { forHome } from './next-steps.js'
import { withClient } from './open-home.js'
import { expectRetirementMeant } from './retire-name.js'
import type { Running } from './running.js'
import { certificateLines } from './show.js'
import { missingLines, placeLines } from './show-nodes.js'
import { quorumText } from './show-quorum.js'

const rounded = (ms: number) => Math.round(ms * 10) / 10

export async function init(running: Running, said: string): Promise<ExitCode> {
  const newInvite = (await inviteFromSite(running, said)) ?? said
  return hereOrThere(
    running,
    () => join(running, newInvite),
    async (remote) => {
      throw needsHomeAlone('rookery init', remote)
    },
  )
}

function join(running: Running, newInvite: string): Promise<ExitCode> {
  return withClient(running, { newInvite }, async ({ client, home, connectMs }) => {
    running.feedback.doing('Looking for more nodes')
    const { signal, options } = running
    const nodes = await client.nodes({ timeoutMs: options.timeoutMs, signal })
    const { manifest } = newestOf(client.manifests)
    const data = {
      ok: true,
      home: home.folder,
      federationId: bytesToHex(client.federationId),
      epoch: manifest.epoch,
      members: manifest.members.length,
      quorum: manifest.quorum,
      nodes: nodes.map(presenceData),
      connectMs: rounded(connectMs),
    }
    keepInviter(home.folder, newInvite)
    running.feedback.done()
    running.print(data, [
      ...table([
        ['federation', data.federationId],
        ['epoch', `${data.epoch}, ${counted(data.members, 'member')}, quorum ${data.quorum}`],
        ['nodes', `${nodes.length} known`],
        ['home', data.home],
        ['verified', 'yes: the list of members matches the federation id of the invite'],
      ]),
      forHome('Next: rookery register NAME', running.options.typedHome),
    ])
    return exitCodes.ok
  })
}

const siteMsMax = 20_000

/**
 * Downloads the invite if the input is the address of a web site. Returns undefined for any other input, which should
 * then be an invite itself.
 */
async function inviteFromSite(running: Running, said: string): Promise<string | undefined> {
  const address = inviteAddress(said)
  if (address === undefined) return undefined
  const { feedback, signal, options } = running
  feedback.doing(`Getting the invite from ${address.host}`)
  const timeout = AbortSignal.timeout(Math.min(siteMsMax, options.timeoutMs))
  try {
    const asking = { fetch, signal: AbortSignal.any([signal, timeout]) }
    const invite = await fetchInvite(address, asking)
    feedback.show(
      `${address.host} has an invite for federation ${bytesToHex(invite.federationId)}.`,
    )
    feedback.show(
      'That website can see who gets the invite. An invite that begins with rookery: is more private.',
    )
    return formatInvite(invite)
  } catch (error) {
    if (signal.aborted) throw new ClientError('aborted', 'Stopped.')
    throw error
  } finally {
    feedback.done()
  }
}

type OwnAction = 'register' | 'rotate' | 'retire'

const doneTexts: Readonly<Record<OwnAction, readonly [changed: string, unchanged: string]>> = {
  register: ['Registered.', 'You already have this name.'],
  rotate: ['The owner key was replaced.', 'Nothing to change.'],
  retire: ['The name is retired.', 'The name is already retired.'],
}

/**
 * Registers, rotates or retires a name, and prints the resulting certificate.
 * @param invitation The invitation code or link, for `register`.
 */
export function own(
  running: Running,
  action: OwnAction,
  asked: string,
  invitation?: string,
): Promise<ExitCode> {
  const name = normalName(asked)
  return withCalls(running, { as: name, isNameless: true }, async (calls) => {
    const startedMs = performance.now()
    const done = await change(calls, action, name, invitation)
    const ms = rounded(performance.now() - startedMs)
    const { changed, regained, ...shown } = done
    const back = regained ? { regained } : {}
    const connectMs = rounded(calls.connectMs)
    running.print({ ok: true, ...shown, changed, ...back, ms, connectMs }, [
      ...certificateLines(done),
      regained ? 'You have the name again.' : doneTexts[action][changed ? 0 : 1],
    ])
    if (action === 'register') {
      // Imported lazily, like all messaging code, so that other commands start faster.
      const { becomeReachable } = await import('./messaging/becoming-reachable.js')
      await becomeReachable(running, calls, name)
      suggestFirstChat(running, name, invitation)
    }
    return exitCodes.ok
  })
}

/** Suggests a first message to the friend whose invitation link the new user joined with. */
function suggestFirstChat({ options, feedback }: Running, own: string, link = ''): void {
  const kept = takeInviter(options.home ?? defaultHome())
  const inviter = inviterIn(link) ?? kept
  if (inviter === undefined || inviter === own) return
  feedback.show(`Your link is from '${inviter}'. Say hello: rookery send ${inviter} Hello`)
}

type Changed = AnswerOf<'rotate'>

async function change(
  { ask }: HomeCalls,
  action: OwnAction,
  name: string,
  invitation: string | undefined,
): Promise<Changed> {
  if (action !== 'register') return ask(action, { name })
  // Skip the login, so that the result of the registration is printed before any home node is contacted.
  const { homes, ...registered } = await ask(action, {
    name,
    login: false,
    ...(invitation !== undefined && { invitation }),
  })
  return registered
}

/**
 * Retires a name.
 * @param isConfirmed Skips the confirmation prompt.
 */
export async function retire(running: Running, asked: string, isMeant: boolean): Promise<ExitCode> {
  const name = normalName(asked)
  if (!isMeant) await expectRetirementMeant(running, name)
  return own(running, 'retire', name)
}

export function lookUp(running: Running, asked: string, assurance: Assurance): Promise<ExitCode> {
  const name = normalName(asked)
  return withCalls(running, { isNameless: true, uses: 'names' }, async (calls) => {
    running.feedback.doing('Looking up the name')
    const startedMs = performance.now()
    const found = await calls.ask('lookup', { name, assurance })
    const ms = rounded(performance.now() - startedMs)
    running.feedback.done()
    return showLookup(running, found, { ms, connectMs: rounded(calls.connectMs) })
  })
}

function showLookup(
  running: Running,
  { nameFault, ...found }: AnswerOf<'lookup'>,
  times: { readonly ms: number; readonly connectMs: number },
): ExitCode {
  const { status, name, quorum } = found
  const data = { ok: status === 'held', ...found, ...times }
  if (status === 'pending') {
    const whoSays = quorum ? table([['members', quorumText(quorum)]]) : []
    running.print(data, [
      `'${name}' is being registered right now. Try again in a moment.`,
      ...whoSays,
    ])
    return exitCodes.timeout
  }
  if (status === 'absent') {
    running.print(data, absentLines(found))
    if (nameFault !== undefined) {
      running.feedback.show(`Nobody can register this name in this federation: ${nameFault}`)
    }
    return exitCodes.notFound
  }
  const lines = certificateLines(found, quorum)
  if (!found.settled) {
    running.feedback.show('Warning: no node is up to date. This registration may be outdated.')
  }
  if (status === 'held') running.print(data, lines)
  else running.print(data, [...lines, `'${name}' is retired. Nobody has it now.`])
  return status === 'held' ? exitCodes.ok : exitCodes.notFound
}

type Absent = Extract<AnswerOf<'lookup'>, { readonly status: 'absent' }>

function absentLines({ name, epoch, quorum }: Omit<Absent, 'nameFault'>): string[] {
  if (quorum !== undefined) {
    const line = `'${name}' is not registered. Each of these members has signed this, and the signatures are valid.`
    return [line, ...table([['members', quorumText(quorum)]])]
  }
  const line = `'${name}' is not registered. The node has signed this for epoch ${epoch}, and the signature is valid.`
  return [
    line,
    'A single node could hide a name. To ask a majority of the members, add --assurance quorum.',
  ]
}

/** Lists the nodes whose presence is known, and the members for which there is no presence. */
export function nodes(running: Running, ask: boolean): Promise<ExitCode> {
  return withCalls(running, { isNameless: true, uses: 'names' }, async (calls) => {
    running.feedback.doing(ask ? 'Checking each node' : 'Getting the list of nodes')
    const { nodes, missing } = await calls.ask('nodes', { ask })
    running.feedback.done()
    const blocks = [...nodes.map(placeLines), ...missing.map(missingLines)]
    running.print(
      { ok: true, nodes, missing },
      blocks.flatMap((lines, i) => (i === 0 ? lines : ['', ...lines])),
    )
    return exitCodes.ok
  })
}

/**
 * Prints the names and keys of this home from certificates that were verified earlier. It needs no network and no
 * passphrase.
 */
export function whoAmI(running: Running): Promise<ExitCode> {
  return withCalls(running, { isNameless: true, uses: 'home' }, async ({ ask }) => {
    const { home, federationId, names } = await ask('whoami', {})
    running.print({ ok: true, home, federationId, names }, [
      ...table([
        ['home', home],
        ['federation', federationId],
        ['names', names.length === 0 ? 'none yet' : String(names.length)],
      ]),
      ...names.flatMap((state) => [
        '',
        ...table([
          ['name', `${state.name}: ${state.status}`],
          ['owner key', state.fingerprint ?? 'none'],
          ['device key here', state.device ?? 'none'],
        ]),
      ]),
    ])
    return exitCodes.ok
  })
}
