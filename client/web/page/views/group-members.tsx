/** The members of a group in its details, with the controls that the user's role allows. */

import {
  type Conversation,
  isAdminOf,
  isAllowedTo,
  type RoleChange,
} from '../../../library/browser.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { groupAdminTranslations } from '../i18n/group-admin-translations.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { PersonAvatar, PersonName } from './avatar.js'
import { ConfirmButton } from './confirm-button.js'
import { Icon } from './icon.js'

interface GroupMembersProps {
  readonly session: AccountSession
  readonly group: Conversation
  readonly isBusy: boolean
  readonly onRemove: (name: string) => unknown
  readonly onChangeRoles: (change: RoleChange) => unknown
}

export function GroupMembers(props: GroupMembersProps) {
  const { session, group } = props
  const own = group.standing === 'open' ? [session.account.name.value ?? ''] : []
  return (
    <ul class="members">
      {[...own, ...group.members].map((name) => (
        <GroupMemberRow key={name} {...props} name={name} />
      ))}
    </ul>
  )
}

function GroupMemberRow(props: GroupMembersProps & { readonly name: string }) {
  const { session, group, name, isBusy, onRemove, onChangeRoles } = props
  const labels = groupAdminTranslations.value
  const { remove, removeSure } = dialogTranslations.value.group
  const ownName = session.account.name.value ?? ''
  const isSelf = name === ownName
  // A former member is no longer told about changes of roles.
  const isMember = group.standing === 'open'
  const isAdmin = isMember && isAdminOf(group, name)
  const isOnlyAdmin = isAdmin && group.roles?.admins.length === 1
  const demotion = isSelf
    ? { action: labels.stepDown, question: labels.stepDownSure }
    : { action: labels.demote, question: labels.demoteSure(name) }
  const { action, question } = isAdmin
    ? demotion
    : { action: labels.promote, question: labels.promoteSure(name) }
  return (
    <li>
      <span class="person">
        <PersonAvatar session={session} name={name} />
        <span>
          {isSelf ? translations.value.chats.you : <PersonName session={session} name={name} />}
          {isAdmin && <small class="role">{labels.admin}</small>}
        </span>
      </span>
      {isMember && isAdminOf(group, ownName) && !isOnlyAdmin && (
        <ConfirmButton
          // An open question must not change its meaning when another admin changes the role.
          key={action}
          class="link role-button"
          label={`${action}: ${name}`}
          question={question}
          action={action}
          isDisabled={isBusy}
          onConfirm={() => onChangeRoles(isAdmin ? { demote: [name] } : { promote: [name] })}
        >
          {action}
        </ConfirmButton>
      )}
      {isMember && !isSelf && isAllowedTo(group, ownName, 'manage') && (
        <ConfirmButton
          class="icon"
          label={remove(name)}
          question={removeSure(name)}
          action={remove(name)}
          isDisabled={isBusy}
          onConfirm={() => onRemove(name)}
        >
          <Icon name="close" />
        </ConfirmButton>
      )}
    </li>
  )
}
