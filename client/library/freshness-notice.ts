/**
 * Whether a user interface should say that keys could not be confirmed. It should not in a federation whose nodes are
 * too old to confirm any, since that notice would never end.
 */
export function needsFreshnessNotice(
  freshness: { readonly state: string; readonly cause?: string | undefined } | undefined,
): boolean {
  return freshness?.state === 'unconfirmed' && freshness.cause !== 'unsupported'
}
