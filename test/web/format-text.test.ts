/** Tests how the page formats times and system messages. */
import { effect } from '@preact/signals'
import t from 'tap'
import type { Message } from '../../client/messaging/events.js'
import { settings } from '../../client/web/page/account/settings.js'
import { english } from '../../client/web/page/i18n/english.js'
import { german } from '../../client/web/page/i18n/german.js'
import { loadPreferredLanguage } from '../../client/web/page/i18n/translations.js'
import { refreshTodaySignal } from '../../client/web/page/today.js'
import { keyAgeText } from '../../client/web/page/views/certificate.js'
import {
  dateTimeText,
  shortTimeText,
  systemMessageText,
} from '../../client/web/page/views/format-text.js'

const dayMs = 86_400_000

t.test('a time of today turns into a date on the next day', async (t) => {
  const writtenMs = Date.now()
  refreshTodaySignal(writtenMs)
  const shown: string[] = []
  const stop = effect(() => {
    shown.push(shortTimeText(writtenMs))
  })
  refreshTodaySignal(writtenMs)
  refreshTodaySignal(writtenMs + dayMs)
  refreshTodaySignal(writtenMs + dayMs)
  stop()
  t.equal(shown.length, 2, 'only a new day changes it')
  t.match(shown[0], /:/)
  t.match(shown[1], new RegExp(`${new Date(writtenMs).getDate()}`))
  t.notMatch(shown[1], /:/)
})

t.test('system messages are full sentences, also when they are about the reader', async (t) => {
  const told = (note: Message['note'], sender: string, names: readonly string[] = [], text = '') =>
    systemMessageText({ kind: 'note', note, sender, names, text } as Message, 'ann')
  const original = settings.value
  t.teardown(async () => {
    settings.value = { ...original, language: 'en' }
    await loadPreferredLanguage()
    settings.value = original
  })
  settings.value = { ...settings.value, language: 'en' }
  await loadPreferredLanguage()
  t.equal(told('joined', 'carla', ['ann']), 'carla added you.')
  t.equal(told('added', 'ann', ['bob', 'carla']), 'You added bob and carla.')
  t.equal(told('removed', 'carla', ['ann']), 'carla removed you.')
  t.equal(told('recreated', 'bob', ['bob']), 'bob created this chat again.')
  t.equal(told('recreated', 'bob'), 'This chat was created again, according to bob.')
  t.equal(told('messages-lost', 'ann'), 'Some messages may be missing on this device.')
  t.equal(told('messages-lost', 'bob'), 'Some messages from bob may be missing.')
  t.match(told('messages-lost', 'ann', ['ann']), /that you sent may be missing: .* restored/)
  t.equal(
    told('left', 'carla', ['carla'], 'no-device'),
    'carla no longer has a device in this group.',
  )
  t.equal(
    told('created', 'bob', ['ann', 'eve'], 'Lake'),
    'bob created the group “Lake” with you and eve.',
  )
  t.equal(told('created', 'ann', [], 'Choir'), 'You created the group “Choir”.')
  t.equal(told('joined', 'ann', ['ann'], 'Choir'), 'You created the group “Choir”.')
  t.match(told('joined-later', 'bob', ['bob']), /^A device of bob/)
  t.match(told('joined-later', 'bob', ['ann']), /not on this device/)
  t.match(keyAgeText({ action: 'update', issuedAtMs: 1e12 }), /since at least .*2001/)
  t.notMatch(keyAgeText({ action: 'rotate', issuedAtMs: 1e12 }), /at least/)
  t.equal(told('left', 'ann', ['ann']), 'You left.')
  t.equal(told('key-changed', 'ann', ['ann']), 'Your key has changed.')
  t.match(told('messages-lost', 'ann'), /may be missing/)
  t.equal(told('promoted', 'bob', ['ann', 'eve']), 'bob made you and eve admins.')
  t.equal(told('promoted', 'ann', ['ann', 'eve']), 'You became an admin. You made eve an admin.')
  t.equal(told('demoted', 'bob', ['bob']), 'bob stepped down as admin.')
  t.equal(told('demoted', 'bob', ['ann']), 'bob dismissed you as admin.')
  t.equal(
    told('rights', 'bob', [], 'timer'),
    'bob changed the permissions: only admins can add people and rename the group.',
  )
  t.match(told('rights', 'bob', [], 'invite,rename,timer'), /all members can add people, rename/)
  t.equal(told('deleted', 'bob'), 'bob deleted this message.')
  t.equal(told('deleted', 'ann', ['bob']), 'bob deleted a message from you.')
  settings.value = { ...settings.value, language: 'de' }
  await loadPreferredLanguage()
  t.equal(told('joined', 'carla', ['ann']), 'carla hat dich hinzugefügt.')
  t.equal(told('created', 'ann', ['bob'], 'See'), 'Du hast mit bob die Gruppe „See“ erstellt.')
  t.equal(told('created', 'bob', ['ann'], 'See'), 'bob hat mit dir die Gruppe „See“ erstellt.')
  t.equal(told('renamed', 'carla', [], 'Berg'), 'Die Gruppe heißt „Berg“, laut carla.')
  t.equal(told('renamed', 'carla', ['carla'], 'Berg'), 'carla hat die Gruppe in „Berg“ umbenannt.')
  t.equal(told('promoted', 'bob', ['ann']), 'bob hat dich zum Admin gemacht.')
  t.equal(told('demoted', 'bob', ['ann']), 'bob hat dir die Adminrolle entzogen.')
  t.equal(told('deleted', 'bob', ['ann']), 'Du hast eine Nachricht von bob gelöscht.')
  t.equal(told('created', 'ann', [], 'Chor'), 'Du hast die Gruppe „Chor“ erstellt.')
  t.equal(told('added', 'bob', ['ann'], 'removal-ended'), 'Du wurdest doch nicht entfernt.')
  for (const { talk } of [english, german]) t.notMatch(talk.replying(undefined), /You|Du/)
})

t.test('a date of another year has its year', async (t) => {
  t.teardown(() => refreshTodaySignal())
  refreshTodaySignal(Date.UTC(2027, 5, 9))
  for (const format of [shortTimeText, dateTimeText]) {
    t.match(format(Date.UTC(2026, 5, 5)), /2026/)
    t.notMatch(format(Date.UTC(2027, 5, 5)), /2027/)
  }
})
