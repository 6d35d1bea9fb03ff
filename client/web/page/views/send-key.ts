/** The `keyCode` that browsers report for a key press during IME composition. */
const composingKeyCode = 229

/**
 * Returns whether a key press should send the message. While Japanese or Chinese is being composed, Enter only ends the
 * composition. Safari indicates that by `keyCode` alone.
 */
export function isSendKey(
  event: Pick<KeyboardEvent, 'key' | 'keyCode' | 'isComposing' | 'shiftKey'>,
): boolean {
  const { key, keyCode, isComposing, shiftKey } = event
  return key === 'Enter' && !shiftKey && !isComposing && keyCode !== composingKeyCode
}
