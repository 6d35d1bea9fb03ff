/** Loads the notices about unconfirmed keys, expired messages and changes of the user's name once there is one. */
import type { KeyNoticesProps } from './key-notices.js'
import { lazyComponent } from './lazy-component.js'

const Notices = lazyComponent(async () => (await import('./key-notices.js')).KeyNotices)

export function LazyKeyNotices(props: KeyNoticesProps) {
  const { nameWarningEvents, unconfirmed, hasMailboxGap } = props.account
  return nameWarningEvents.value > 0 || unconfirmed.value || hasMailboxGap.value ? (
    <Notices {...props} />
  ) : null
}
