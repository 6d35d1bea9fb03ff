/** Determines the direction of a message. Unlike `dir="auto"`, it skips the addresses, mentions and code that a sentence begins with. */

const codeOrAddress =
  /`[^`]+`|(?:https?:\/\/|(?<![\w.@-])[\w@-]+\.[\w.-]*\w\/)\S*|(?<![\w.@-])[\w-]*[.@]\w[\w.@-]*/gi
/** The right-to-left mark, and the blocks that Unicode reserves for right-to-left scripts. */
const rightToLeft =
  /[\u200f\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u

export function textDirectionOf(text: string): 'ltr' | 'rtl' {
  const [letter = ''] = /[\p{L}\u200e\u200f]/u.exec(text.replace(codeOrAddress, '')) ?? []
  return rightToLeft.test(letter) ? 'rtl' : 'ltr'
}

/** Makes a right-to-left text keep its direction within a left-to-right sentence. */
export function isolateRightToLeft(text: string): string {
  return textDirectionOf(text) === 'rtl' ? `\u2067${text}\u2069` : text
}
