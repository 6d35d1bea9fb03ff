/**
 * Handles nymCHAT's actions `register`, `registrationResponse`, `login`, `loginResponse` and `query`. See
 * docs/protocol/nymchat.md, "What servers answer".
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { RefusedError } from '../../proto/errors.js'
import type { Registration } from '../../proto/names/registration.js'
import {
  loginErrors,
  noUserFound,
  queryErrors,
  registrationErrors,
  success,
} from '../../proto/nymchat/answers.js'
import {
  type ReplyContext,
  serialiseChallengeContent,
  serialiseUserFoundResponse,
  type UnsignedServerReply,
} from '../../proto/nymchat/frames.js'
import { isFalsyInPython, type JsonObject, type JsonValue } from '../../proto/nymchat/json.js'
import { pointOfPem } from '../../proto/nymchat/public-key.js'
import { isSignedText, signatureOfHex } from '../../proto/nymchat/signature.js'
import { type NameDirectory, ownerMayLogIn } from './name-directory.js'
import { createPendingChallenges } from './pending-challenges.js'
import type { NymchatDeps } from './ports.js'
import { createRegistrar, type RegistrationDraft } from './registrar.js'

/** The result of handling a frame. */
export interface NymchatResult {
  readonly reply: UnsignedServerReply
  /**
   * Set after a successful registration or login: the name whose messages are delivered to this sender tag from then
   * on.
   */
  readonly reached?: Pick<Registration, 'name' | 'ownerKey'>
}

/** Handles the frames of one action. Anything that it throws is a fault of this node. */
export type ActionHandler = (
  fields: JsonObject,
  senderTag: SenderTag,
) => NymchatResult | Promise<NymchatResult>

type AccountHandlers = Readonly<
  Record<'register' | 'registrationResponse' | 'login' | 'loginResponse' | 'query', ActionHandler>
>

const loginNonceBytes = 16

export function createAccountHandlers(deps: NymchatDeps, holders: NameDirectory): AccountHandlers {
  const { timers, settings, signatures } = deps
  const registrar = createRegistrar(deps)
  const drafts = createPendingChallenges<RegistrationDraft>(settings)
  const logins = createPendingChallenges<{ readonly name: string; readonly nonce: string }>(
    settings,
  )

  /**
   * Starts a registration. Only P-256 keys are accepted. The original server accepts others, but clients cannot write
   * to them.
   */
  function startRegistration(fields: JsonObject, senderTag: SenderTag): NymchatResult {
    const [name, pem] = [fields.get('usernym'), fields.get('publicKey')]
    if (isFalsyInPython(name) || isFalsyInPython(pem))
      return registrationReply(registrationErrors.missing)
    if (typeof name !== 'string' || !registrar.isName(name)) {
      return registrationReply(registrationErrors.invalidName)
    }
    if (holders.isTaken(name)) return registrationReply(registrationErrors.taken)
    // nymCHAT's clients cannot present an invitation code.
    if (deps.federation.current.policy.isByInvitation)
      return registrationReply(registrationErrors.uninvited)
    const ownerKey = tryParseOwnerKeyPem(pem, deps)
    if (ownerKey === undefined) return registrationReply(registrationErrors.badSignature)
    const draft = registrar.draft(name, ownerKey)
    drafts.set(senderTag, draft, timers.now())
    return challengeReply('registration', draft.nonce)
  }

  /**
   * Completes a registration. Like the original server, it discards the draft after a bad signature, but keeps it after
   * a failure.
   */
  async function completeRegistration(
    fields: JsonObject,
    senderTag: SenderTag,
  ): Promise<NymchatResult> {
    const draft = drafts.get(senderTag, timers.now())
    if (draft === undefined) return registrationReply(registrationErrors.nothingPending)
    const { ownerKey } = draft.content
    const signature = fields.get('signature')
    if (!isSignedText(signatures, ownerKey, draft.nonce, signature)) {
      drafts.delete(senderTag)
      return registrationReply(registrationErrors.badSignature)
    }
    const decision = await registrar.decide(draft, signatureOfHex(signature), senderTag)
    if (decision !== 'certified') return registrationReply(registrationErrors[decision])
    drafts.delete(senderTag)
    return { ...registrationReply(success), reached: draft.content }
  }

  function startLogin(fields: JsonObject, senderTag: SenderTag): NymchatResult {
    const name = fields.get('usernym')
    if (isFalsyInPython(name)) return loginReply(loginErrors.missing)
    const registration = holders.of(name)
    if (registration === undefined || !ownerMayLogIn(registration))
      return loginReply(loginErrors.unknown)
    const nonce = bytesToHex(deps.random(loginNonceBytes))
    logins.set(senderTag, { name: registration.name, nonce }, timers.now())
    return challengeReply('login', nonce)
  }

  /**
   * Completes a login, checking the signature against the name's current key. A nonce is valid for one response only.
   */
  function completeLogin(fields: JsonObject, senderTag: SenderTag): NymchatResult {
    const pendingLogin = logins.get(senderTag, timers.now())
    if (pendingLogin === undefined) return loginReply(loginErrors.nothingPending)
    logins.delete(senderTag)
    const registration = holders.of(pendingLogin.name)
    if (
      registration === undefined ||
      !ownerMayLogIn(registration) ||
      !isSignedText(signatures, registration.ownerKey, pendingLogin.nonce, fields.get('signature'))
    ) {
      return loginReply(loginErrors.badSignature)
    }
    if (deps.orders.isSuspended(registration.name)) return loginReply(loginErrors.suspended)
    return { ...loginReply(success), reached: registration }
  }

  function answerUserKeyQuery(fields: JsonObject): NymchatResult {
    const name = fields.get('username')
    if (isFalsyInPython(name)) return queryReply(queryErrors.missing)
    const registration = holders.of(name)
    if (registration === undefined) return queryReply(noUserFound)
    return queryReply(serialiseUserFoundResponse(registration.name, holders.pemOf(registration)))
  }

  return {
    register: startRegistration,
    registrationResponse: completeRegistration,
    login: startLogin,
    loginResponse: completeLogin,
    query: answerUserKeyQuery,
  }
}

function tryParseOwnerKeyPem(
  pem: JsonValue | undefined,
  { keyOfPoint }: Pick<NymchatDeps, 'keyOfPoint'>,
): Uint8Array | undefined {
  if (typeof pem !== 'string') return undefined
  try {
    return keyOfPoint(pointOfPem(pem))
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

function challengeReply(context: ReplyContext, nonce: string): NymchatResult {
  return { reply: { action: 'challenge', context, content: serialiseChallengeContent(nonce) } }
}

function registrationReply(content: string): NymchatResult {
  return { reply: { action: 'challengeResponse', context: 'registration', content } }
}

function loginReply(content: string): NymchatResult {
  return { reply: { action: 'challengeResponse', context: 'login', content } }
}

function queryReply(content: string): NymchatResult {
  return { reply: { action: 'queryResponse', context: 'query', content } }
}
