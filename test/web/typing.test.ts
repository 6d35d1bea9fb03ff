/** Tests how the page interprets typed input. */

import t from 'tap'
import { foldForSearch } from '../../client/web/page/account/search-matching.js'
import { isQueryLongEnough } from '../../client/web/page/account/search-query.js'
import { findChatLink } from '../../client/web/page/links.js'
import { isGuessable } from '../../client/web/page/passphrase-strength.js'
import {
  isLinkToOtherFederation,
  nameErrorText,
  parseTypedName,
  parseTypedNames,
  partialNameErrorText,
  requirePossibleName,
} from '../../client/web/page/typed-names.js'
import { isSendKey } from '../../client/web/page/views/send-key.js'
import { defaultNameGrammar } from '../../proto/names/names.js'

t.test('Enter sends, unless it ends an IME composition', async (t) => {
  const enter = { key: 'Enter', keyCode: 13, isComposing: false, shiftKey: false }
  t.ok(isSendKey(enter))
  t.notOk(isSendKey({ ...enter, shiftKey: true }), 'a new line')
  t.notOk(isSendKey({ ...enter, isComposing: true }), 'Chromium and Firefox')
  t.notOk(isSendKey({ ...enter, keyCode: 229 }), 'Safari')
  t.notOk(isSendKey({ ...enter, key: 'a', keyCode: 65 }))
})

t.test('search ignores case, accents and character width', async (t) => {
  const same = [
    ['GRÖSSE', 'größe'],
    ['schon', 'schön'],
    ['ΟΔΟΣ', 'οδος'],
    ['istanbul', 'İstanbul'],
    ['елка', 'ёлка'],
    ['ﾊﾟﾝ', 'パン'],
    ['שלום', 'שָׁלוֹם'],
    ['ﬁnd', 'find'],
  ] as const
  for (const [typed, said] of same) t.equal(foldForSearch(typed), foldForSearch(said), typed)
  const other = [
    ['は', 'ぱ'],
    ['か', 'が'],
    ['мои', 'мой'],
    ['가', '각'],
    ['कि', 'का'],
  ] as const
  for (const [typed, said] of other)
    t.notOk(foldForSearch(said).includes(foldForSearch(typed)), typed)
  for (const typed of ['猫', 'あ', '봄', '🎉', '☕', 'ab', ' ab '])
    t.ok(isQueryLongEnough(typed), typed)
  for (const typed of ['', ' ', 'a', ' a ', 'é', 'я', '7']) t.notOk(isQueryLongEnough(typed), typed)
})

t.test('extracts a name from typed or pasted input', async (t) => {
  const bob = [
    '@Bob',
    ' bob\n',
    'https://chat.example/#/bob',
    'Write to me: http://127.0.0.1:7480/#/bob?rookery:00ff@a.b@c',
  ]
  for (const typed of bob) t.equal(parseTypedName(typed), 'bob', typed)
  t.strictSame(parseTypedNames('@Ann, bob;carol  https://chat.example/#/dave'), [
    'ann',
    'bob',
    'carol',
    'dave',
  ])
  t.strictSame(parseTypedNames('张三、bob'), ['张三', 'bob'])
  const ours = `https://chat.example/#/bob?rookery:${'00'.repeat(32)}@a`
  t.notOk(isLinkToOtherFederation('bob', new Uint8Array(32)))
  t.notOk(
    isLinkToOtherFederation('https://chat.example/#/bob?rookery:00', new Uint8Array(32)),
    'cut off',
  )
  t.equal(findChatLink(ours)?.conversation, '@bob')
})

t.test('reports an invalid name as soon as further typing cannot fix it', async (t) => {
  const soFar = (name: string) => partialNameErrorText(name, defaultNameGrammar)
  for (const name of ['', 'a', 'bob', 'bob-', 'a'.repeat(32)]) t.equal(soFar(name), undefined, name)
  t.match(soFar('a'.repeat(33)), /at most 32 characters. This name has 33/)
  t.match(soFar('bob miller'), /cannot contain spaces/)
  t.match(
    soFar('jörg'),
    /^Names cannot contain “ö”. Use a to z, digits, and - . or _ between them.$/,
  )
  t.match(soFar('-bob'), /not start with “-”/)
  t.match(soFar('bob..'), /only one - \. or _/)
  t.match(nameErrorText('bob-', defaultNameGrammar), /not end with “-”/)
  t.throws(() => requirePossibleName('jörg'), /cannot contain “ö”/)
  t.equal(requirePossibleName('a'.repeat(40)), 'a'.repeat(40), 'a name of before the limit')
})

t.test('rejects a guessable passphrase, in any language', async (t) => {
  const bad = [
    ...['', ' ', 'a', 'battery', 'battery staple', 'P@ssw0rd2024!', 'qwertzuiopasdfghjkl'],
    ...['Schmetterling', 'Schmetterling!', 'Schmetterling Regenbogen', 'пароль', '19.04.1987'],
    ...['aaaaaaaaaaaaaaaaaaaaaaaa', 'alice alice alice', 'kT9#vL'],
  ]
  for (const one of bad) t.ok(isGuessable(one), one)
  const good = [
    ...[
      'otter lantern mosaic',
      'Schmetterling Regenbogen Tasse',
      'заборонений кролик читає газету',
    ],
    ...['猫が好きです、でも犬は嫌いです', 'kT9#vLq2xPw', 'xkqjzvbnwpfhtrmtkwzqp'],
  ]
  for (const one of good) t.notOk(isGuessable(one), one)
})
