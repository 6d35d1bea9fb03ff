/** The released protocol marks an automatic successor by the text of its `RECREATED` note, which otherwise is the user's reason. */

/** The text of a note that no user asked for. Older clients show it as the reason. */
export const sequencerGoneReason = 'its changes could no longer be confirmed'

/** Returns a user's reason in a form that no client takes for the mark of an automatic successor. */
export function asManualReason(reason: string): string {
  return reason === sequencerGoneReason ? `${reason}.` : reason
}
