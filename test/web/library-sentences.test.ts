/**
 * Tests the translation of error messages. The page matches the library's English sentences, so changing one requires
 * changing the tables too.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import t from 'tap'
import { english } from '../../client/web/page/i18n/english.js'
import { german } from '../../client/web/page/i18n/german.js'
import { reworded } from '../../client/web/page/i18n/library-sentences.js'

const root = join(import.meta.dirname, '../../..')
const sources = ['client/core', 'client/library', 'client/messaging', 'node']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .map((file) => readFileSync(join(root, folder, file), 'utf8')),
  )
  .join('\n')
  .replace(/\$\{[^}]*\}/g, '{}')

t.test('every sentence in a translation table occurs in the library or the node', async (t) => {
  const all = Object.keys({ ...english.sentences, ...german.sentences })
  t.strictSame(
    all.filter((sentence) => !sources.includes(sentence)),
    [],
  )
  t.strictSame(
    Object.keys(english.sentences).filter((one) => !(one in german.sentences)),
    [],
  )
})

t.test('carries names and numbers over into the translation', async (t) => {
  const say = (sentence: string) => reworded(sentence, german.sentences)
  t.equal(say("'ann.b' is not registered."), 'Niemand hat den Namen ann.b.')
  t.equal(
    say('This file is too large: 31.5 MB, the limit is 25 MB.'),
    'Diese Datei ist zu groß: 31.5 MB, erlaubt sind 25 MB.',
  )
  t.equal(
    say("You are a member of the group '$1 (a)'. Leave it first."),
    'Du bist Mitglied der Gruppe „$1 (a)“. Verlasse sie zuerst.',
  )
  t.equal(say('You are not in this group. Or are you?'), undefined)
})

t.test('an untranslated refusal gets a German introduction and its English reason', async (t) => {
  t.equal(
    german.otherProblem('refused', 'The shelf is full.'),
    'Das wurde abgelehnt. Der Grund auf Englisch: The shelf is full.',
  )
  t.equal(german.otherProblem('', 'Die Seite ist nicht sicher.'), 'Die Seite ist nicht sicher.')
  t.equal(english.otherProblem('refused', 'The shelf is full.'), 'The shelf is full.')
})
