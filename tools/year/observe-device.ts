/** Passes what a device shows, saves and warns of to the ledger and the other checks. */

import { bytesToHex } from '../../proto/basics/bytes.js'
import type { Device } from './device.js'
import { logEventsOfFollowedMessages } from './follow-messages.js'
import { deviceSubject } from './rights.js'
import { listenToDevice } from './simulated-user.js'
import type { SimulationState } from './simulation-state.js'
import { checkRowChangesAgainstRights, firstLineOf } from './traces.js'

/** @param elapsedMs Returns the simulated time since the start of the run. */
export function observeDevice(
  simulation: SimulationState,
  device: Device,
  elapsedMs: () => number,
): void {
  const { id, name } = device
  /** The messages that this device has shown before it heard of a block. It takes them back, and shows them after an unblocking. */
  const beforeBlock = new Set<string>()
  listenToDevice(device, {
    removed: (event) => simulation.lifetimes.checkRemovalIsNotEarly(device, event),
    shown: (message) => {
      const { kind, text, conversation, sender, direction } = message
      simulation.lifetimes.recordMessageShown(device, message)
      if (kind !== 'text') return
      const listing = device.signer && deviceSubject(bytesToHex(device.signer.publicKey))
      const head = firstLineOf(text)
      if (!beforeBlock.delete(head)) simulation.ledger.show(head, name, id, listing)
      if (direction === 'out' || conversation !== `@${sender}`) return
      if (simulation.decisions.wasBlockedSince(name, sender, elapsedMs())) beforeBlock.add(head)
      if (!simulation.decisions.mustHideBlockedSender(name, id, sender)) return
      const sentence = `${id} shows '${head}', whose writer is blocked there`
      simulation.reportFault({ kind: 'blocked', sentence, about: `blocked ${id} ${sender}` })
    },
    told: (message) => {
      const { text, deliveries = {} } = message
      simulation.lifetimes.recordDeliveryState(device, message)
      for (const [to, { state, reason }] of Object.entries(deliveries)) {
        simulation.ledger.tell(firstLineOf(text), to, id, {
          state,
          reason,
          isConfirmed: simulation.isHeldToRelease(name)
            ? undefined
            : deliveries[to]?.isConfirmed === true,
          isShownAsUnconfirmed: state === 'expired' && deliveries[to]?.isConfirmed === false,
          atMs: simulation.town.time.elapsedMs,
        })
      }
    },
    warned: (code, sentence, group = '') => {
      if (code === 'not-changed') simulation.ledger.recordChangesGivenUp(id, group)
      handleWarning(simulation, device, code, sentence)
    },
  })
  const { follow: followed = [], journal, tell } = simulation.options
  if (followed.length > 0) logEventsOfFollowedMessages(device, followed, { elapsedMs, tell })
  device.onRetry = ({ text }) => simulation.ledger.recordRetry(firstLineOf(text))
  device.onSaved = (changes) => {
    journal?.(elapsedMs(), id, changes)
    simulation.allowances.recordSaved(id, changes)
    simulation.judge?.facts.recordSaved(device, changes)
    checkRowChangesAgainstRights(
      simulation.ledger.rights,
      changes,
      name,
      simulation.currentMomentOfDevice(device),
    )
  }
}

function handleWarning(
  simulation: SimulationState,
  { id: device, disk, isReleased }: Device,
  code: string,
  sentence: string,
): void {
  const about = `${code}: ${sentence.replaceAll(/[0-9a-f]{8,}/g, '…')}`
  const times = simulation.warnings.get(about) ?? 0
  simulation.warnings.set(about, times + 1)
  // `trouble` is an error that background work has not expected. Only a failing disk may cause one.
  const isTrouble = code === 'trouble' && !isReleased
  if (code === 'memory' || isTrouble) {
    if (disk !== 'works') return
    simulation.reportFault({
      kind: isTrouble ? 'work failed' : 'inbox stopped',
      sentence: `${device}: ${sentence}`,
      about: `${device} ${code}`,
    })
  } else if (times === 0)
    simulation.options.tell(`day ${simulation.today}  ${device} warns: ${about}`)
}
