import t from 'tap'
import {
  findLookAlikeContacts,
  isLookAlike,
} from '../../../client/messaging/contacts/look-alikes.js'
import type { Contact, Conversation } from '../../../client/messaging/events.js'

t.test('tells look-alike names from distinct ones', async (t) => {
  const alike = [
    ['anna.bell', 'anna-bell'],
    ['anna.bell', 'annabell'],
    ['annabe11', 'annabell'],
    ['annabel', 'annabell'],
    ['b0b', 'bob'],
    ['modern', 'modem'],
    ['wendy', 'vvendy'],
    ['lisa', '1isa'],
    ['clara', 'dara'],
    ['marcia', 'marcla'],
    ['lucia', 'luc1a'],
    ['patricia', 'patric1a'],
    ['francis', 'franc1s'],
    ['lucia.clare', 'lucla.dare'],
  ] as const
  for (const [one, other] of alike) {
    t.ok(isLookAlike(one, other), `${one} and ${other}`)
    t.ok(isLookAlike(other, one), `${other} and ${one}`)
  }
  for (const [one, other] of [
    ['anna', 'anna'],
    ['anna', 'hanna'],
    ['bot1', 'bot11'],
    ['bot1', 'bot2'],
    ['eli', 'el'],
    ['tom', 'tim'],
  ] as const) {
    t.notOk(isLookAlike(one, other), `${one} and ${other}`)
  }
})

t.test('finds the contacts that an unfamiliar name resembles', async (t) => {
  const contact = (name: string, isBlocked = false): Contact => ({
    name,
    state: 'known',
    trustedKey: new Uint8Array(33),
    ownerKey: new Uint8Array(33),
    firstSeenMs: 0,
    isBlocked,
  })
  const knowing = (
    contacts: readonly Contact[],
    standings: Readonly<Record<string, Conversation['standing']>>,
  ) => ({
    contacts: () => contacts,
    conversation: (key: string) => {
      const standing = standings[key]
      return standing && ({ key, standing } as Conversation)
    },
  })
  const known = [contact('annabell'), contact('bob')]
  t.strictSame(findLookAlikeContacts(knowing(known, {}), 'annabe11'), ['annabell'])
  t.strictSame(findLookAlikeContacts(knowing(known, {}), 'annabell'), [], 'the contact itself')
  t.strictSame(findLookAlikeContacts(knowing(known, { '@annabe11': 'request' }), 'annabe11'), [
    'annabell',
  ])
  t.strictSame(
    findLookAlikeContacts(knowing(known, { '@annabe11': 'open' }), 'annabe11'),
    [],
    'known by now',
  )
  t.strictSame(
    findLookAlikeContacts(knowing(known, { '@annabell': 'request' }), 'annabe11'),
    [],
    'a stranger',
  )
  t.strictSame(
    findLookAlikeContacts(knowing([contact('annabell', true)], {}), 'annabe11'),
    [],
    'blocked',
  )
})
