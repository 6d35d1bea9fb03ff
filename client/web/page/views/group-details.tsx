/** The details of a group: its members, and everything that the user's role allows changing. */

import {
  ClientError,
  displayTitleOf,
  isAllowedTo,
  needsSuccessorAdminOnLeave,
  type RoleChange,
  type Rookery,
} from '../../../library/browser.js'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { groupAdminTranslations } from '../i18n/group-admin-translations.js'
import { notesTranslations } from '../i18n/notes-translations.js'
import type { AccountSession } from '../page.js'
import { requirePossibleName } from '../typed-names.js'
import { ChatAvatar } from './avatar.js'
import { ConfirmButton } from './confirm-button.js'
import { ContactPicker, pickedNames } from './contact-picker.js'
import { createSubmitHandler } from './form.js'
import { GroupJoinLinkSection } from './group-link.js'
import { GroupMembers } from './group-members.js'
import { GroupPermissions } from './group-permissions.js'
import { LookAlikeWarning } from './look-alike-warning.js'
import { Modal } from './modal.js'
import { PictureButtons } from './picture-buttons.js'
import { ErrorAlert } from './problem.js'
import { useLookAlikeWarnings } from './use-look-alike-warnings.js'
import { useAsyncTaskState } from './use-task.js'

interface GroupDetailsProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly onClose: () => void
  readonly onOpen: (conversation: string) => void
}

export function GroupDetailsDialog({
  session,
  conversation: key,
  onClose,
  onOpen,
}: GroupDetailsProps) {
  const { group } = dialogTranslations.value
  const { account, chats } = session
  const task = useAsyncTaskState()
  const pictureTask = useAsyncTaskState()
  const lookAlikes = useLookAlikeWarnings(chats)
  const info = chats.byKey.value.get(key)?.conversation
  if (info === undefined) return null
  if (info.isNotes)
    return (
      <Modal title={notesTranslations.value.title} onClose={onClose}>
        <p>{notesTranslations.value.about}</p>
      </Modal>
    )
  const change = (work: (groups: Rookery['groups']) => Promise<unknown>) =>
    task.run(async () => {
      await work((await account.waitForOnlineRookery()).groups)
      await chats.refresh(key)
    })
  const invite = (typed: readonly string[]) =>
    change(async (groups) => {
      const names = typed.map(requirePossibleName)
      if (lookAlikes.confirmNames(names))
        await groups.invite(key, names).catch(rethrowUnlessTimeout)
    })
  const changeRoles = (wanted: RoleChange) =>
    change((groups) => groups.changeRoles(key, wanted).catch(rethrowUnlessTimeout))
  const ownName = account.name.value ?? ''
  const mayInvite = isAllowedTo(info, ownName, 'invite')
  const succession = needsSuccessorAdminOnLeave(info, ownName)
    ? ` ${groupAdminTranslations.value.succession}`
    : ''
  const title = displayTitleOf(info)
  const isMember = info.standing === 'open'
  return (
    <Modal title={group.title(title)} onClose={onClose}>
      <div class="person large">
        <ChatAvatar session={session} conversation={key} />
        {isMember && isAllowedTo(info, ownName, 'rename') && (
          <PictureButtons
            task={pictureTask}
            hasPicture={info.picture !== undefined}
            save={(picture) => account.change(({ groups }) => groups.setPicture(key, picture))}
          />
        )}
      </div>
      <ErrorAlert text={pictureTask.problem} />
      {info.creator !== ownName && <p>{group.madeBy(info.creator)}</p>}
      <h3>{group.members}</h3>
      <GroupMembers
        session={session}
        group={info}
        isBusy={task.isRunning}
        onRemove={(name) =>
          change((groups) => groups.remove(key, name).catch(rethrowUnlessTimeout))
        }
        onChangeRoles={changeRoles}
      />
      {(task.isRunning || info.changesWaiting > 0) && <p role="status">{group.waiting}</p>}
      <ErrorAlert text={task.problem} />
      {isMember && (
        <>
          {mayInvite && (
            <form onSubmit={createSubmitHandler((values) => invite(pickedNames(values)))}>
              <h3>{group.addMembers}</h3>
              <ContactPicker session={session} label={group.invited} members={info.members} />
              <button type="submit" disabled={task.isRunning}>
                {group.invite}
              </button>
            </form>
          )}
          <LookAlikeWarning likenesses={lookAlikes} />
          <GroupPermissions
            group={info}
            ownName={ownName}
            isBusy={task.isRunning}
            onChange={changeRoles}
          />
          {mayInvite && <GroupJoinLinkSection session={session} facts={info} />}
          {isAllowedTo(info, ownName, 'rename') && (
            <form
              class="one-line"
              onSubmit={createSubmitHandler(({ name }) =>
                change((groups) => groups.rename(key, name ?? '')),
              )}
            >
              <label>
                {group.name}
                <input name="name" required defaultValue={title} autocomplete="off" />
              </label>
              <button type="submit" disabled={task.isRunning}>
                {group.rename}
              </button>
            </form>
          )}
          {isAllowedTo(info, ownName, 'manage') && (
            <details>
              <summary>{group.stuck}</summary>
              <p>{group.recreateText}</p>
              <button
                type="button"
                disabled={task.isRunning}
                onClick={() =>
                  change(async (groups) => {
                    const { key: next } = await groups.recreate(key, '')
                    await chats.refresh(next)
                    onOpen(next)
                  })
                }
              >
                {group.recreate}
              </button>
            </details>
          )}
          <section>
            <ConfirmButton
              class="danger"
              question={group.sure + succession}
              action={group.leave}
              isDisabled={task.isRunning}
              onConfirm={() => change((groups) => groups.leave(key))}
            >
              {group.leave}
            </ConfirmButton>
          </section>
        </>
      )}
    </Modal>
  )
}

/**
 * Ignores a timeout. Nodes order changes of membership, a slow node is asked again, and the dialog shows that the
 * change is pending.
 */
function rethrowUnlessTimeout(error: unknown): void {
  if (!(error instanceof ClientError && error.code === 'timeout')) throw error
}
