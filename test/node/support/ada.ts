import { defaultMailboxSettings, type MailboxSettings } from '../../../node/mailboxes/settings.js'
import { signRegistration } from '../../../proto/names/registration.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { CleanUp } from './directory.js'
import {
  Caller,
  expectKind,
  newOwner,
  startTestNode,
  type TestNodeOptions,
  testClock,
} from './node.js'

interface AdaOptions extends TestNodeOptions {
  readonly mailboxes?: Partial<MailboxSettings>
}

/** Starts a node that is the home node of `ada`, who has two devices: a phone and a laptop. */
export async function startHomeNodeOfAda(t: CleanUp, options: AdaOptions = {}) {
  const clock = testClock()
  const mailboxes = { ...defaultMailboxSettings, ...options.mailboxes }
  const settings = { ...options.settings, mailboxes }
  const node = await startTestNode(t, { clock, ...options, settings })
  const caller = new Caller(node, clock)
  const [owner, phone, laptop] = [newOwner(), newOwner(), newOwner()]
  const devices = [phone.publicKey, laptop.publicKey]
  const registration = signRegistration(caller.content('ada', owner, { devices }), owner, 0)
  expectKind(await caller.register(registration, owner), 'register')
  const supersede = (
    action: 'update' | 'retire',
    kept: readonly Signer[],
    homeNodes?: readonly Uint8Array[],
  ) =>
    caller.claim('ada', owner, {
      sequence: 1,
      previous: registration.id,
      action,
      devices: kept.map(({ publicKey }) => publicKey),
      ...(homeNodes && { homeNodes }),
    })
  const loggedIn = async (device: Signer) => {
    const one = new Caller(node, clock)
    expectKind(await one.session('login', 'ada', device), 'login')
    return one
  }
  return { clock, node, caller, owner, phone, laptop, supersede, loggedIn }
}
