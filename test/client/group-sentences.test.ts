/** Tests what commands and the terminal chat say about groups. */
import t from 'tap'
import { formatChatTitle } from '../../client/tui/chat-header.js'
import {
  formatConversationHeading,
  formatMemberList,
  formatSystemMessage,
} from '../../client/tui/text/format-messages.js'

t.test('system messages about their own sender, or about nobody', async (t) => {
  for (const [note, names, text, expected] of [
    ['created', [], 'Choir', "ann created the group 'Choir'."],
    ['joined', ['ann'], 'Choir', "ann created the group 'Choir'."],
    ['joined', ['bob'], 'Choir', 'ann added bob.'],
    ['joined-later', ['ann'], '', 'A device of ann does not have the earlier messages.'],
    ['demoted', ['ann'], '', 'ann stepped down as admin.'],
    ['promoted', ['ann', 'bob'], '', 'ann became an admin. ann gave the admin role to bob.'],
    ['recreated', ['ann'], 'It hung.', 'ann restarted this conversation: It hung.'],
    ['recreated', undefined, '', 'ann restarted this conversation.'],
    ['recreated', [], '', 'This conversation was restarted, according to ann.'],
  ] as const) {
    t.equal(formatSystemMessage({ note, names, text, sender: 'ann', direction: 'in' }), expected)
  }
})

t.test('a group without other members, or without the user', async (t) => {
  const group = { kind: 'group', key: 'ab', title: 'Choir', standing: 'open', members: [] } as const
  t.equal(formatConversationHeading(group), 'Choir [ab]')
  t.equal(formatChatTitle('ab', group, undefined), 'Choir')
  t.equal(formatMemberList(group), 'only you')
  t.equal(formatMemberList({ members: ['bob'], standing: 'left' }), 'bob (as last known)')
  t.equal(formatMemberList({ members: ['bob'], standing: 'removed', isAwaited: true }), 'you, bob')
})
