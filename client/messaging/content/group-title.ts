import { groupTitleLengthMax } from '../../../proto/limits.js'

const visible = /[^\s\p{Default_Ignorable_Code_Point}]/u

export function hasVisibleCharacter(text: string): boolean {
  return visible.test(text)
}

/** Whether a line of text, which has passed `expectShowableText`, is valid as the title of a group. */
export function isValidTitle(line: string): boolean {
  return hasVisibleCharacter(line) && line.length <= groupTitleLengthMax
}
