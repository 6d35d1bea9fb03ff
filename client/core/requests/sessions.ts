/**
 * Implements login, logout and ping. In a session, a node binds a device of a name to our reply blocks. See
 * docs/protocol/requests.md, "Sessions".
 */
import { keysAllowedToLogIn } from '../../../proto/names/registration.js'
import type { ContactToken } from '../../../proto/requests/contact-tokens.js'
import {
  type DeviceProof,
  type RequestBody,
  sessionSigningBytes,
} from '../../../proto/requests/requests.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { ClientError } from '../errors.js'
import { loginChallengeAttemptsMax } from '../limits.js'
import { lookupAtNodeRejectingStale } from '../names/lookup-at-node.js'
import type { AnswerTo, IntroducedNode } from '../nodes/verified-answers.js'
import { isRefusedFor } from './failures.js'

export interface Session {
  readonly name: string
  readonly device: Uint8Array
  /** The mixnet address of the node that has the session. */
  readonly node: string
  readonly waiting: number
  readonly sessionSeconds: number
}

export interface Pong {
  readonly node: string
  /** The time by the node's clock, in milliseconds since 1970. */
  readonly timeMs: number
  /** The remaining lifetime of the session at this node, or 0 if there is none. */
  readonly sessionSeconds: number
  readonly roundTripMs: number
}

type LoginBody = Extract<RequestBody, { kind: 'login' }>
type LogoutBody = Extract<RequestBody, { kind: 'logout' }>

/**
 * Logs in as a device of a name, at the first node that responds. The session ends after `sessionSeconds`, or when the
 * node has used up our reply blocks. It is not renewed automatically: log in again in time, which replaces the session
 * at the node that is asked.
 * @throws ClientError `unknown-name`, `not-owner` (this client has no device key of the name), and the errors of node
 *   requests
 */
export function login(context: Context, name: string, deadline: Deadline): Promise<Session> {
  return context.federation.withNodeFailover(deadline, async (node, nodeDeadline) => {
    return loginAsOwnDevice(context, node, name, nodeDeadline)
  })
}

/**
 * Logs in with a given device key at one node, which must know the name.
 * @param contactTokens Tokens to exchange in the same request, if the node supports that. The result then has its answer.
 * @param wantsPosition Whether to ask for the end of the device's queue, if the node supports that.
 * @throws ClientError The errors of node requests.
 */
export async function loginAtNode(
  context: Context,
  node: IntroducedNode,
  name: string,
  signer: Signer,
  deadline: Deadline,
  contactTokens?: readonly ContactToken[],
  { wantsPosition = false } = {},
): Promise<Session & Pick<AnswerTo<LoginBody>, 'contactTokens' | 'lastPosition'>> {
  const position = node.givesPositions && wantsPosition ? { wantsPosition } : undefined
  const tokens = node.acceptsTokensInLogin && contactTokens ? { contactTokens } : undefined
  try {
    const { kind: _, ...answer } = await sendWithDeviceProof(
      context,
      node,
      signer,
      { kind: 'login', name },
      (proof): LoginBody => ({ kind: 'login', ...proof, ...tokens, ...position }),
      deadline,
    )
    return { name, device: signer.publicKey, node: node.address, ...answer }
  } catch (error) {
    // The node may have returned to an older version since its Hello.
    if (!(tokens || position) || !isRefusedFor(error, 'malformed')) throw error
    return loginAtNode(context, node, name, signer, deadline)
  }
}

/**
 * Like `loginAtNode`, but looks up the name and uses this client's device key for it.
 * @throws ClientError `unknown-name`, `not-owner`, and the errors of node requests
 */
export async function loginAsOwnDevice(
  context: Context,
  node: IntroducedNode,
  name: string,
  deadline: Deadline,
): Promise<Session> {
  return loginAtNode(
    context,
    node,
    name,
    await findDeviceSigner(context, node, name, deadline),
    deadline,
  )
}

/** Ends a session at the node that has it. */
export function logout(
  context: Context,
  { name, node: address }: Pick<Session, 'name' | 'node'>,
  deadline: Deadline,
): Promise<void> {
  return context.federation.withNodeAt(address, deadline, async (node, nodeDeadline) => {
    const signer = await findDeviceSigner(context, node, name, nodeDeadline)
    const withProof = (proof: DeviceProof): LogoutBody => ({ kind: 'logout', ...proof })
    await sendWithDeviceProof(
      context,
      node,
      signer,
      { kind: 'logout', name },
      withProof,
      nodeDeadline,
    )
  })
}

/**
 * Pings the given node, or else the first node that responds. The result says nothing about sessions at other nodes.
 */
export function ping(
  { federation, clock }: Context,
  node: string | undefined,
  deadline: Deadline,
): Promise<Pong> {
  if (node !== undefined) return federation.withNodeAt(node, deadline, pingIntroducedNode)
  return federation.withNodeFailover(deadline, pingIntroducedNode)

  async function pingIntroducedNode(
    { address }: IntroducedNode,
    nodeDeadline: Deadline,
  ): Promise<Pong> {
    const askedAtMs = clock.elapsedMs()
    const { body } = await federation.ask(address, { kind: 'ping' }, nodeDeadline)
    const { timeMs, sessionSeconds } = body
    const roundTripMs = clock.elapsedMs() - askedAtMs
    return { node: address, timeMs, sessionSeconds, roundTripMs }
  }
}

async function findDeviceSigner(
  context: Context,
  node: IntroducedNode,
  name: string,
  deadline: Deadline,
): Promise<Signer> {
  const found = await lookupAtNodeRejectingStale(context, node, name, deadline)
  if (found.status !== 'held')
    throw new ClientError('unknown-name', { code: 'name-not-registered', name })
  for (const key of keysAllowedToLogIn(found.certificate.registration)) {
    const signer = await context.keys.signer(key)
    if (signer !== undefined) return signer
  }
  const message = `This device does not have a key to log in as '${name}'.`
  throw new ClientError('not-owner', message, { holder: found.holder })
}

/**
 * Sends a login or logout with the node's challenge signed by the device key. Retries with a new challenge if it has
 * expired.
 */
async function sendWithDeviceProof<Body extends LoginBody | LogoutBody>(
  { federation }: Context,
  { address, presence }: IntroducedNode,
  signer: Signer,
  asked: { readonly kind: Body['kind']; readonly name: string },
  withProof: (proof: DeviceProof) => Body,
  deadline: Deadline,
): Promise<AnswerTo<Body>> {
  const { kind: purpose, name } = asked
  for (let attempt = 1; ; attempt++) {
    const challenge = await federation.challenges.take(address, purpose, deadline)
    const proof = { name, device: signer.publicKey, challenge }
    const message = sessionSigningBytes(purpose, federation.id, presence.nodeKey, proof)
    try {
      const request = withProof({ ...proof, signature: signer.sign(message) })
      return (await federation.ask(address, request, deadline)).body
    } catch (error) {
      if (!isRefusedFor(error, 'bad-challenge') || attempt === loginChallengeAttemptsMax)
        throw error
    }
  }
}
