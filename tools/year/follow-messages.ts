/** Implements `--follow`: logs each device's events about selected messages, to help find the cause of a fault. */
import type { RookeryEvent } from '../../client/library/rookery.js'
import type { Conversation, Message } from '../../client/messaging/events.js'
import type { Device } from './device.js'
import { dayMs, hourMs, minuteMs } from './simulated-time.js'

export function formatDayAndTime(elapsedMs: number): string {
  const hours = Math.floor((elapsedMs % dayMs) / hourMs)
  const minutes = Math.floor((elapsedMs % hourMs) / minuteMs)
  const clock = [hours, minutes].map((one) => `${one}`.padStart(2, '0')).join(':')
  return `day ${Math.floor(elapsedMs / dayMs) + 1} ${clock}`
}

function formatDeliveries({ deliveries = {} }: Message): string {
  return Object.entries(deliveries)
    .map(([name, { state, reason }]) => `${name} ${state}${reason ? ` (${reason})` : ''}`)
    .join(', ')
}

function formatGroup({ key, standing, members }: Conversation): string {
  return `${key.slice(0, 12)} is ${standing}, with ${members.join(', ')}`
}

/** Formats a message as the device shows it, with its edits and reactions. */
function formatMessage({ note, text, reactions = [] }: Message): string {
  const emojis = reactions.map(({ name, emoji }) => `${name} ${emoji}`)
  return note ?? [text.replaceAll('\n', ' '), ...emojis].join(', ')
}

/**
 * Logs the device's events about the followed messages and their groups, and all of its warnings.
 * @param followed The first lines of the messages to follow.
 */
export function logEventsOfFollowedMessages(
  device: Device,
  followed: readonly string[],
  { elapsedMs, tell }: { readonly elapsedMs: () => number; readonly tell: (line: string) => void },
): void {
  const { onEvent } = device
  /** Maps the key of each followed message to its conversation, once this device has seen the message. */
  const known = new Map<string, string>()
  const isFollowed = ({ key, conversation, text }: Message) => {
    const [head = ''] = text.split('\n', 1)
    if (followed.includes(head)) known.set(key, conversation)
    return known.has(key)
  }
  const describeEvent = (event: RookeryEvent): string | undefined => {
    if (event.kind === 'warning') return `warns: ${event.code} ${event.sentence}`
    if (event.kind === 'group-changed') {
      const hasFollowedMessage = [...known.values()].includes(event.conversation.key)
      return hasFollowedMessage ? formatGroup(event.conversation) : undefined
    }
    if (event.kind === 'message-removed') {
      return known.has(event.key) ? `removes ${event.key}` : undefined
    }
    const isMessageEvent =
      event.kind === 'message' || event.kind === 'message-changed' || event.kind === 'state-change'
    if (!isMessageEvent || !isFollowed(event.message)) return undefined
    const { message } = event
    const shown = `'${formatMessage(message)}'`
    if (event.kind === 'state-change') return `${shown}: ${formatDeliveries(message)}`
    if (event.kind === 'message-changed') return `now shows ${shown}`
    if (message.direction === 'in') return `shows ${shown}`
    return `has written ${shown}: ${formatDeliveries(message)}`
  }
  device.onEvent = (event) => {
    const line = describeEvent(event)
    if (line) tell(`  ${formatDayAndTime(elapsedMs())}  ${device.id} ${line}`)
    onEvent(event)
  }
}
