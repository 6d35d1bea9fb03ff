/**
 * The source of a regular expression (flag `u`) for a character of a script in which no space marks the end of a word. Korean is
 * included because it attaches particles to words.
 */
export const unspacedScript: string = String.raw`[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}ー\p{sc=Bopo}\p{sc=Hang}\p{sc=Thai}\p{sc=Laoo}\p{sc=Khmr}\p{sc=Mymr}\p{sc=Tibt}\p{sc=Yiii}\p{sc=Java}\p{sc=Bali}\p{sc=Lana}]`
