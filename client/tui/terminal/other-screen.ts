/**
 * A terminal's other screen, so that what was there before comes back; lines that end at the edge instead of going on
 * below; and pasted text told from typed text.
 */
export const enterScreen = '\u001b[?1049h\u001b[H\u001b[?7l\u001b[?2004h'
export const leaveScreen = '\u001b[?2004l\u001b[?7h\u001b[?1049l'
