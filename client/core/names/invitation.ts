/**
 * Implements registration by invitation: the client presents a code to the member that issued it, and that member
 * vouches for one registration.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import {
  type InvitationCode,
  normalizeInvitationCode,
  parseInvitationCode,
} from '../../../proto/invites/invitation-code.js'
import { containsInvite, parseInvite } from '../../../proto/invites/invite.js'
import type { Member } from '../../../proto/members/manifest.js'
import type { Voucher } from '../../../proto/members/voucher.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { Registration } from '../../../proto/names/registration.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import type { KeptInvitation, Memory } from '../ports.js'
import { isUnreachableError } from '../requests/failures.js'

/**
 * The number of registrations that we remember having presented a code for. The member remembers one, and after an
 * interruption this client may not know which.
 */
const presentedMax = 2

type InvitationStore = Required<Pick<Memory, 'loadInvitation' | 'saveInvitation'>>

const inMemoryInvitations = new WeakMap<Memory, KeptInvitation | undefined>()

/** Returns the store itself, or an in-memory substitute if a program's own store omits the optional methods. */
function invitationStoreOf(memory: Memory): InvitationStore {
  if (memory.loadInvitation && memory.saveInvitation) return memory as InvitationStore
  return {
    loadInvitation: async () => inMemoryInvitations.get(memory),
    saveInvitation: async (invitation) => void inMemoryInvitations.set(memory, invitation),
  }
}

/**
 * Stores an invitation code until a name is registered with it.
 * @param input The code, or a link that ends with it.
 * @throws ClientError `invalid-input`
 */
export async function storeInvitation(memory: Memory, input: string): Promise<void> {
  const code = extractInvitationCode(input)
  const stored = await invitationStoreOf(memory).loadInvitation()
  if (stored?.code !== code) await invitationStoreOf(memory).saveInvitation({ code, shown: [] })
}

function extractInvitationCode(input: string): string {
  if (parseInvitationCode(input) !== undefined) return normalizeInvitationCode(input)
  let code: string | undefined
  let fault = 'This invitation code is not complete. It must have 40 letters and digits.'
  try {
    code = containsInvite(input) ? parseInvite(input).code : undefined
    if (containsInvite(input)) fault = 'This link does not end with an invitation code.'
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    fault = error.message
  }
  if (code !== undefined) return code
  throw new ClientError('invalid-input', fault)
}

/** Whether a registration needs an invitation. Only claims do, and not those by the name's previous owner. */
export function needsInvitation(
  { federation }: Pick<Context, 'federation'>,
  { action, ownerKey }: Registration,
  previous: Certificate | undefined,
): boolean {
  if (action !== 'claim' || !federation.newest.policy.isByInvitation) return false
  return previous === undefined || !equalBytes(previous.registration.ownerKey, ownerKey)
}

/**
 * Checks that an invitation code is stored, so that no proof of work is wasted on a claim that members would refuse.
 * @throws ClientError `not-invited`
 */
export async function assertHasInvitation({ memory }: Pick<Context, 'memory'>): Promise<void> {
  if ((await invitationStoreOf(memory).loadInvitation()) === undefined) throw notInvitedError()
}

function notInvitedError(): ClientError {
  return new ClientError(
    'not-invited',
    'You need an invitation to register a name in this federation. Ask a member of the community for an invitation link.',
  )
}

/**
 * Obtains a voucher for a draft that is already stored, by sending the code and the draft's id to the member that
 * issued the code.
 * @throws ClientError `not-invited`, also while that member is unreachable
 */
export async function obtainVoucher(
  context: Context,
  draft: Registration,
  node: IntroducedNode,
  deadline: Deadline,
): Promise<Voucher> {
  const { memory, federation } = context
  const stored = await invitationStoreOf(memory).loadInvitation()
  const parsed = stored && parseInvitationCode(stored.code)
  if (stored === undefined || parsed === undefined) throw notInvitedError()
  // Mirrors issue no vouchers, and older mirrors do not understand them.
  if (findMemberByKeyPrefix(federation.newest.members, node.presence.nodeKey) === undefined) {
    const message = 'This node is a mirror. Only members can accept invitations.'
    throw new ClientError('refused', message, { node: node.address })
  }
  const member = findMemberByKeyPrefix(federation.newest.members, parsed.node)
  if (member === undefined) {
    throw new ClientError('not-invited', { code: 'invitation-of-other-federation' })
  }
  const before = stored.shown.filter(({ id }) => !equalBytes(id, draft.id))
  await invitationStoreOf(memory).saveInvitation({
    code: stored.code,
    shown: [draft, ...before].slice(0, presentedMax),
  })
  return requestVoucher(context, parsed, { draft, before, member, deadline })
}

interface VoucherRequest {
  readonly draft: Registration
  readonly before: readonly Registration[]
  readonly member: Member
  readonly deadline: Deadline
}

async function requestVoucher(
  { federation }: Context,
  { secret: code }: InvitationCode,
  { draft, before, member, deadline }: VoucherRequest,
): Promise<Voucher> {
  const registrationId = draft.id
  const ask = (replaced: Registration | undefined) =>
    federation.withMemberNode(member, deadline, async ({ address }, nodeDeadline) => {
      const request = { kind: 'vouch', code, registrationId, replaced } as const
      return (await federation.ask(address, request, nodeDeadline)).body.voucher
    })
  let refused: ClientError | undefined
  for (const replaced of before.length === 0 ? [undefined] : before) {
    try {
      return await ask(replaced)
    } catch (error) {
      if (isUnreachableError(error)) throw issuerUnreachableError(member)
      if (!isRefusedError(error)) throw error
      refused = error
    }
  }
  throw new ClientError(
    'not-invited',
    refused?.translatable ?? refused?.message ?? '',
    refused?.details,
  )
}

function issuerUnreachableError({ nodeKey }: Member): ClientError {
  const node = bytesToHex(nodeKey).slice(0, 8)
  return new ClientError('not-invited', { code: 'invitation-node-unreachable', node })
}

function isRefusedError(error: unknown): error is ClientError {
  return error instanceof ClientError && error.code === 'refused'
}

function findMemberByKeyPrefix(members: readonly Member[], key: Uint8Array): Member | undefined {
  return members.find(({ nodeKey }) => equalBytes(nodeKey.subarray(0, key.length), key))
}

/** Deletes the stored invitation if it was presented for this certified registration, which has used it up. */
export async function deleteInvitationIfUsed(
  { memory }: Context,
  { registration }: Certificate,
): Promise<void> {
  const stored = await invitationStoreOf(memory).loadInvitation()
  const isUsed = stored?.shown.some(({ id }) => equalBytes(id, registration.id))
  if (isUsed) await invitationStoreOf(memory).saveInvitation(undefined)
}
