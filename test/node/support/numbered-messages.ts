/** Deterministic messages, identified by number, for tests of databases that an older version wrote. */
import { messageTo, type TestMessage } from './mailboxes.js'

export const dayMs = 86_400_000
/** The id of the group whose commits use commit slots. */
export const orderGroup = new Uint8Array(32).fill(0xc9)

export function numbered(
  number: number,
  { recipient = 'ada', ...changes }: Partial<TestMessage> = {},
): TestMessage {
  return messageTo(recipient, {
    messageId: new Uint8Array(16).fill(0xa0 + number),
    envelope: new Uint8Array(100).fill(number),
    receiptKey: new Uint8Array(32).fill(0x60 + number),
    ...changes,
  })
}
