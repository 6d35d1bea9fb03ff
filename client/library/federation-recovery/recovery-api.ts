/** Implements `rookery.federationRecovery`. It is loaded on first use. */
import { contextOf } from '../../core/client-context.js'
import type { CallOptions } from '../../core/connect.js'
import type { Context } from '../../core/context.js'
import { type Deadline, deadlineIn } from '../../core/deadlines.js'
import {
  acceptNameChange,
  acceptRecovery,
  askNodesForRecoveries,
  comparePin,
  recoveryStatusOf,
  repeatLostChanges,
} from '../../core/federation-recovery/decisions.js'
import { storeInvitation } from '../../core/names/invitation.js'
import { normalizeName } from '../../core/names/lookup.js'
import { asOwner } from '../devices/as-owner.js'
import { isTemporaryError } from '../home-nodes/wait-for-home-nodes.js'
import { currentInviteOf } from '../homes/current-invite.js'
import { readInvite } from '../homes/read-invite.js'
import type { HomeStorage } from '../homes/storage-location.js'
import type { FederationRecoveries } from '../interface/federation-recovery.js'
import type { ActiveName } from '../messenger/active-name.js'

export interface RecoveryApiDeps {
  readonly activeName: ActiveName
  readonly storage: HomeStorage
  /** Replaces the home nodes that have left the federation. It never rejects. */
  readonly repairHomeNodes: () => Promise<void>
}

export function createRecoveryApi(deps: RecoveryApiDeps): FederationRecoveries {
  const { activeName, storage } = deps
  const context = (): Context => contextOf(activeName.requireClient())
  const until = ({ timeoutMs = activeName.timeoutMs, signal }: CallOptions = {}): Deadline =>
    deadlineIn(context().clock, timeoutMs, signal)

  /** Compares our own names, and then one contact after another: each needs a lane of its own. */
  async function compareKnownNames(
    call: CallOptions | undefined,
    asked: readonly string[] = [],
  ): Promise<void> {
    const own = (await storage.keys.list()).map(({ name }) => name)
    const contacts = activeName.openMessenger?.contacts().map(({ name }) => name) ?? []
    for (const name of new Set([...own, ...asked, ...contacts]))
      await comparePin(context(), name, until(call))
  }

  /** Lets an open messenger act on a name's registration now, instead of when its cache expires. */
  async function refreshMessenger(name: string | undefined): Promise<void> {
    const messenger = activeName.openMessenger
    if (messenger === undefined || name === undefined) return
    await messenger.checkContact(name).catch(ignoreTemporaryError)
    if (name !== activeName.name) return
    await messenger.syncHomes().catch(ignoreTemporaryError)
    void deps.repairHomeNodes()
  }

  return {
    status: async () => recoveryStatusOf(context()),
    async check({ invite, name, ...call } = {}) {
      const asked = name === undefined ? [] : [normalizeName(name)]
      const parsed = invite === undefined ? undefined : readInvite(invite)
      await askNodesForRecoveries(context(), parsed, until(call))
      if (recoveryStatusOf(context()).pending.length === 0) await compareKnownNames(call, asked)
      return recoveryStatusOf(context())
    },
    async accept(fingerprint, call) {
      await acceptRecovery(context(), fingerprint, until(call))
      // The stored invite may list only lost nodes, or name a rival record.
      const invite = await currentInviteOf(storage, activeName.requireClient())
      if (invite !== undefined) await storage.saveSettings({ invite })
      await compareKnownNames(call).catch(ignoreTemporaryError)
      await refreshMessenger(activeName.name)
      return recoveryStatusOf(context())
    },
    async acceptName(text) {
      const name = normalizeName(text)
      await acceptNameChange(context(), name)
      await refreshMessenger(name)
      return recoveryStatusOf(context())
    },
    async repeatChanges(text, { invitation, ...call } = {}) {
      const name = normalizeName(text)
      if (invitation !== undefined) await storeInvitation(storage.memory, invitation)
      await asOwner({ storage, client: activeName.requireClient(), name }, call, (owner) =>
        repeatLostChanges({ ...context(), keys: owner.storage.keys }, name, until(call)),
      )
      await refreshMessenger(name)
      return recoveryStatusOf(context())
    },
  }
}

/** The decision is stored already, and later lookups complete what has failed. */
function ignoreTemporaryError(error: unknown): void {
  if (!isTemporaryError(error)) throw error
}
