/** The form for the user's display name and profile picture, which contacts see. */
import { useEffect, useRef, useState } from 'preact/hooks'
import {
  type Conversation,
  findDisplayNameProblem,
  findLookAlike,
  inputLimits,
  normalizeDisplayName,
  type OwnProfile as Profile,
  type ProfileChange,
  smallPicture,
} from '../../../library/browser.js'
import { canvasTranslations } from '../i18n/canvas-translations.js'
import { profileTranslations } from '../i18n/profile-translations.js'
import { convertIfHeic } from '../media/heic.js'
import type { AccountSession } from '../page.js'
import { Avatar } from './avatar.js'
import { createSubmitHandler } from './form.js'
import { ErrorAlert } from './problem.js'
import { useObjectUrl } from './use-object-url.js'
import { useAsyncTaskState } from './use-task.js'

export function OwnProfileEditor({
  session: { account, chats },
}: {
  readonly session: AccountSession
}) {
  const labels = profileTranslations.value
  const name = account.name.value ?? ''
  const task = useAsyncTaskState()
  const [shown, setShown] = useState<Profile | undefined>(undefined)
  const [picture, setPicture] = useState<Blob | undefined>(undefined)
  const url = useObjectUrl(picture)
  const field = useRef<HTMLInputElement>(null)
  const show = (profile: Profile) => {
    const { picture: content } = profile
    setShown(profile)
    setPicture(content && new Blob([new Uint8Array(content)], { type: 'image/jpeg' }))
  }
  useEffect(() => {
    const read = () => {
      // If the Rookery instance closes during the load, its successor triggers another load.
      const reading = async () => show(await (await account.rookery()).profiles.own())
      void reading().catch(() => {})
    }
    const unsubscribeReload = account.turn.subscribe(read)
    // The user may have changed the profile on another device.
    const unsubscribeEvents = account.onEvent((event) => {
      if (event.kind === 'profile-changed' && event.name === name) read()
    })
    return () => {
      unsubscribeReload()
      unsubscribeEvents()
    }
  }, [account, name])
  const change = (wanted: () => ProfileChange | Promise<ProfileChange>) =>
    task.run(async () => {
      const changes = await wanted()
      show(await account.change(({ profiles }) => profiles.set(changes)))
    })
  const displayNameChangeFor = (typed = ''): ProfileChange => {
    const displayName = normalizeDisplayName(typed)
    if (displayName === '' || displayName === name) return { displayName: '' }
    const problem = findDisplayNameProblem(typed, name)
    if (problem !== undefined) throw new Error(labels.problem(problem))
    const isKnown = ({ kind, standing }: Conversation) => kind === 'pair' && standing === 'open'
    const all = [...chats.byKey.value.values()].map(({ conversation }) => conversation)
    const others = all.filter(isKnown).map(({ key }) => key.slice(1))
    const alike = findLookAlike(others, displayName)
    if (alike !== undefined) throw new Error(labels.alike(alike))
    return { displayName }
  }
  const pictureChangeFor = async (file: File): Promise<ProfileChange> => {
    try {
      return { picture: await smallPicture(await convertIfHeic(file)) }
    } catch (error) {
      const { cause } = error as Error
      const isBlocked = cause instanceof DOMException && cause.name === 'NotAllowedError'
      const { profile, allow } = canvasTranslations.value
      throw new Error(isBlocked ? `${profile} ${allow}` : labels.unreadable)
    }
  }
  if (shown === undefined) return null
  const { displayName } = shown
  return (
    <section class="own-profile" aria-label={labels.title}>
      <h3>{labels.title}</h3>
      <p class="person">
        <Avatar name={name} picture={url} />
        <span>
          <strong>{displayName === '' ? name : displayName}</strong>
          {displayName !== '' && <small>{name}</small>}
        </span>
      </p>
      <form
        class="one-line"
        onSubmit={createSubmitHandler(({ displayName: typed }) =>
          change(() => displayNameChangeFor(typed)),
        )}
      >
        <label>
          {labels.displayName}
          <input
            key={displayName}
            name="displayName"
            maxLength={inputLimits.displayNameLengthMax}
            autocomplete="name"
            defaultValue={displayName}
          />
        </label>
        <button type="submit" disabled={task.isRunning}>
          {labels.save}
        </button>
      </form>
      <p class="buttons">
        <button type="button" disabled={task.isRunning} onClick={() => field.current?.click()}>
          {labels.choose}
        </button>
        {picture !== undefined && (
          <button
            type="button"
            disabled={task.isRunning}
            onClick={() => change(() => ({ picture: new Uint8Array() }))}
          >
            {labels.removePicture}
          </button>
        )}
      </p>
      <input
        ref={field}
        type="file"
        accept="image/*"
        hidden
        onChange={({ currentTarget }) => {
          const [file] = currentTarget.files ?? []
          if (file !== undefined) void change(() => pictureChangeFor(file))
          // Resets the input, so that the same file can be chosen again.
          currentTarget.value = ''
        }}
      />
      <ErrorAlert text={task.problem} />
      <p class="hint">{labels.text(name)}</p>
    </section>
  )
}
