import t from 'tap'
import {
  mentionsName,
  parseFormatting,
  stripFormatting,
} from '../../client/messaging/content/text-formatting.js'

/** Writes each styled span as `<letters:text>`. */
function outline(text: string): string {
  const parts = parseFormatting(text).map((span) => {
    const { isBold, isItalic, isStruck, isCode, isBlock, mention } = span
    const flags = { b: isBold, i: isItalic, s: isStruck, c: isCode, p: isBlock, m: mention }
    const letters = Object.entries(flags).flatMap(([letter, isSet]) => (isSet ? [letter] : []))
    return letters.length === 0 ? span.text : `<${letters.join('')}:${span.text}>`
  })
  return parts.join('')
}

t.test('markers become styles', async (t) => {
  for (const [typed, expected] of [
    ['*a* **b c** _d_ ~e~ ~~f~~ `g`', '<b:a> <b:b c> <i:d> <s:e> <s:f> <c:g>'],
    ['(*now!*), "_so_".', '(<b:now!>), "<i:so>".'],
    ['*_both_* ***too***', '<bi:both> <bi:too>'],
    ['*a _b_ `*c*` @Bob*', '<b:a ><bi:b><b: ><bc:*c*><b: ><bm:@Bob>'],
    ['*a _b* c_', '<b:a _b> c_'],
    ['@ann-b, @a_b_c and _@a.b_.', '<m:@ann-b>, <m:@a_b_c> and <im:@a.b>.'],
    ['*a *b*', '*a <b:b>'],
    ['_my snake_case_', '<i:my snake_case>'],
    ['*https://example.org/a_b_*', '<b:https://example.org/a_b_>'],
    ['你好，*重要*。 *🎉* ~$5~', '你好，<b:重要>。 <b:🎉> <s:$5>'],
    ['see\n```js\nif (*a*)\n  `b`\n```\nok', 'see\n<cp:if (*a*)\n  `b`>\nok'],
    ['这是*重要*的，很**好**的~~旧~~和`码`了', '这是<b:重要>的，很<b:好>的<s:旧>和<c:码>了'],
    ['コーヒー_大好き_です、これは*OK*です', 'コーヒー<i:大好き>です、これは<b:OK>です'],
    ['นี่*สำคัญ*มาก *중요*합니다 *ज़रूरी*।', 'นี่<b:สำคัญ>มาก <b:중요>합니다 <b:ज़रूरी>।'],
    ['ו*חשוב* نعم،*مهم* و_جدا_', 'ו<b:חשוב> نعم،<b:مهم> و<i:جدا>'],
    ['https://example.org/a，*重要*', 'https://example.org/a，<b:重要>'],
    ['看*https://example.org*吧', '看<b:https://example.org>吧'],
    ['```first\nsecond```', '<cp:first\nsecond>'],
    ['*<b>a</b>* *a<br>*', '*<b>a</b>* <b:a<br>>'],
  ] as const) {
    t.equal(outline(typed), expected)
  }
  t.equal(stripFormatting('*Hi* `@bob`, _@ann_'), 'Hi @bob, @ann')
})

t.test('other uses of the same characters stay as typed', async (t) => {
  for (const typed of [
    'snake_case_name __init__ _private and other_name',
    '2*3*4, 2 * 3 * 4, 2**8 + 3**2, 长*宽*高',
    'https://example.org/_a_/?q=(*b*)&c=@bob www.example.org/(_a_)/b',
    '/tmp/_a_/b ~/notes ~/old~ _build_/x C:\\_a_\\b *.txt *.* _a_.txt',
    '_ann_@example.org ann@example.org @types/node @ann@example.org',
    '*_* ^_^ -_- ~_~ (*^o^*) :-* :-* ¯\\_(ツ)_/¯ (´・ω・`) (´・ω・`)',
    '好的~谢谢~ 三~五天~ 会议_记录_最终.docx 苹果*2香蕉*3',
    'example.org/中_文字_表 example.org?to=@bob HTTPS://EXAMPLE.ORG/(_a_)',
    '* one\n* two\n*a\nb*',
    'don`t, won`t, ~5 or ~10, ** **** `` ` ` ``` ```',
  ]) {
    t.strictSame(parseFormatting(typed), [{ text: typed }], typed)
  }
})

t.test('a mention is a whole name', async (t) => {
  for (const text of ['@bob', 'Hi @Bob!', '(@bob)', '_@bob_', "@bob's", '你好@bob你好', '@bob.']) {
    t.ok(mentionsName(text, 'bob'), text)
  }
  for (const text of ['bob', '@bobby', '@bobé', '@bob_x', 'a@bob', '@bob.org', '`@bob`']) {
    t.notOk(mentionsName(text, 'bob'), text)
  }
})

// With quadratic time, these texts would take minutes instead of a second.
t.test('hostile texts of 300,000 characters are read', async (t) => {
  for (const part of [
    '*',
    ' *a',
    ' _a ~b',
    '(`',
    '`',
    ' @a.a',
    'www.',
    'http://!',
    '*_~',
    '字_字字',
    '.aa?',
    '.aa/!',
  ]) {
    const text = `\`\`\`a${part.repeat(300_000 / part.length)}`
    t.ok(stripFormatting(text).length > 100_000, part)
  }
})
