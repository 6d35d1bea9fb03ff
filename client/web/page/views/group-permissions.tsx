/** The rights of a group's members: admins choose them, and the other members read what they cannot do. */
import { useState } from 'preact/hooks'
import {
  type Conversation,
  isAdminOf,
  type MemberRight,
  memberRights,
  type RoleChange,
} from '../../../library/browser.js'
import { groupAdminTranslations } from '../i18n/group-admin-translations.js'
import { ConfirmButton } from './confirm-button.js'
import { adminOnlyActionLabels, formatListWithAnd } from './format-text.js'

interface GroupPermissionsProps {
  readonly group: Conversation
  readonly ownName: string
  readonly isBusy: boolean
  readonly onChange: (change: RoleChange) => Promise<unknown>
}

export function GroupPermissions(props: GroupPermissionsProps) {
  const { group, ownName } = props
  const labels = groupAdminTranslations.value
  const { roles } = group
  const older = roles?.olderClients.filter((name) => name !== ownName) ?? []
  return (
    <section>
      <h3>{labels.title}</h3>
      {roles === undefined ? (
        <GroupWithoutAdminsNotice {...props} />
      ) : isAdminOf(group, ownName) ? (
        <MemberRightsCheckboxes {...props} rights={roles.rights} />
      ) : (
        <p>
          {labels.onlyAdmins(
            formatListWithAnd([...labels.adminActions, ...adminOnlyActionLabels(roles.rights)]),
          )}
        </p>
      )}
      {older.length > 0 && (
        <p class="older-clients">{labels.olderClients(formatListWithAnd(older))}</p>
      )}
      {roles?.olderClients.includes(ownName) && (
        <p class="older-clients">{labels.ownOlderClient}</p>
      )}
    </section>
  )
}

function GroupWithoutAdminsNotice({ group, ownName, isBusy, onChange }: GroupPermissionsProps) {
  const labels = groupAdminTranslations.value
  return (
    <>
      <p>{labels.none}</p>
      {group.members.includes(group.creator) && <p>{labels.onlyCreator(group.creator)}</p>}
      {group.creator === ownName && (
        <ConfirmButton
          question={labels.turnOnSure}
          action={labels.turnOn}
          isDisabled={isBusy}
          onConfirm={() => onChange({})}
        >
          {labels.turnOn}
        </ConfirmButton>
      )}
    </>
  )
}

function MemberRightsCheckboxes(
  props: GroupPermissionsProps & { readonly rights: readonly MemberRight[] },
) {
  const { rights, isBusy, onChange } = props
  const labels = groupAdminTranslations.value
  // The checkboxes show the user's choice until the group has accepted or refused it.
  const [chosen, setChosen] = useState<readonly MemberRight[] | undefined>(undefined)
  const toggle = async (right: MemberRight) => {
    const isAllowed = rights.includes(right)
    setChosen(isAllowed ? rights.filter((one) => one !== right) : [...rights, right])
    await onChange(isAllowed ? { restrict: [right] } : { allow: [right] })
    setChosen(undefined)
  }
  return (
    <fieldset class="rights">
      <legend>{labels.othersCan}</legend>
      {memberRights.map((right) => (
        <label key={right} class="check">
          <input
            type="checkbox"
            checked={(chosen ?? rights).includes(right)}
            disabled={isBusy}
            onChange={() => toggle(right)}
          />
          {labels.rights[right]}
        </label>
      ))}
    </fieldset>
  )
}
