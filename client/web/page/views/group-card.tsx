/** The details of a group: its members, and everything that the user's role allows changing. */
import {
  ClientError,
  isAllowedTo,
  needsSuccessor,
  type RoleChange,
  type Rookery,
  titleOf,
} from '../../../library/browser.js'
import { groupAdminWords } from '../i18n/group-admin-words.js'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { expectPerson, namesIn } from '../typed-names.js'
import { ConfirmButton } from './confirm-button.js'
import { submitted } from './form.js'
import { GroupLink } from './group-link.js'
import { GroupMembers } from './group-members.js'
import { GroupPermissions } from './group-permissions.js'
import { LikenessWarning } from './likeness-warning.js'
import { Modal } from './modal.js'
import { NameField } from './name-field.js'
import { Problem } from './problem.js'
import { useLikenesses } from './use-likenesses.js'
import { useTask } from './use-task.js'

interface GroupCardProps {
  readonly session: Session
  readonly conversation: string
  readonly onClose: () => void
  readonly onOpen: (conversation: string) => void
}

export function GroupCard({ session, conversation: key, onClose, onOpen }: GroupCardProps) {
  const { group } = words.value
  const { account, chats } = session
  const task = useTask()
  const likenesses = useLikenesses(chats)
  const facts = chats.byKey.value.get(key)?.conversation
  if (facts === undefined) return null
  const change = (work: (groups: Rookery['groups']) => Promise<unknown>) =>
    task.run(async () => {
      await work((await account.online()).groups)
      await chats.refresh(key)
    })
  const invite = (typed: readonly string[]) =>
    change(async (groups) => {
      const names = typed.map(expectPerson)
      if (likenesses.areHeeded(names)) await groups.invite(key, names).catch(letGoOn)
    })
  const changeRoles = (wanted: RoleChange) =>
    change((groups) => groups.changeRoles(key, wanted).catch(letGoOn))
  const ownName = account.name.value ?? ''
  const mayInvite = isAllowedTo(facts, ownName, 'invite')
  const succession = needsSuccessor(facts, ownName) ? ` ${groupAdminWords.value.succession}` : ''
  const title = titleOf(facts)
  const isMember = facts.standing === 'open'
  return (
    <Modal title={group.title(title)} onClose={onClose}>
      {facts.creator !== ownName && <p>{group.madeBy(facts.creator)}</p>}
      <h3>{group.members}</h3>
      <GroupMembers
        session={session}
        group={facts}
        isBusy={task.isRunning}
        onRemove={(name) => change((groups) => groups.remove(key, name).catch(letGoOn))}
        onChangeRoles={changeRoles}
      />
      {(task.isRunning || facts.changesWaiting > 0) && <p role="status">{group.waiting}</p>}
      <Problem text={task.problem} />
      {isMember && (
        <>
          {mayInvite && (
            <form class="one-line" onSubmit={submitted(({ names }) => invite(namesIn(names)))}>
              <NameField account={account} label={group.invited} name="names" isList />
              <button type="submit" disabled={task.isRunning}>
                {group.invite}
              </button>
            </form>
          )}
          <LikenessWarning likenesses={likenesses} />
          <GroupPermissions
            group={facts}
            ownName={ownName}
            isBusy={task.isRunning}
            onChange={changeRoles}
          />
          {mayInvite && <GroupLink session={session} facts={facts} />}
          {isAllowedTo(facts, ownName, 'rename') && (
            <form
              class="one-line"
              onSubmit={submitted(({ name }) => change((groups) => groups.rename(key, name ?? '')))}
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
          {isAllowedTo(facts, ownName, 'manage') && (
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
function letGoOn(error: unknown): void {
  if (!(error instanceof ClientError && error.code === 'timeout')) throw error
}
