/**
 * The escape sequences that enter and leave full-screen mode. It uses the alternate screen, so that the previous
 * content returns afterwards, disables line wrapping, and enables bracketed paste.
 */
export const enterScreen = '\u001b[?1049h\u001b[H\u001b[?7l\u001b[?2004h'
export const leaveScreen = '\u001b[?2004l\u001b[?7h\u001b[?1049l'
