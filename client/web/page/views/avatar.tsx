import type { AccountSession } from '../page.js'

interface AvatarProps {
  readonly name: string
  readonly isGroup?: boolean
  /** The URL of the profile picture. Without one, the name's first letter is shown. */
  readonly picture?: string | undefined
}

/**
 * A profile picture, or else a coloured disc with the name's first letter. The colour is derived from the name, so it
 * is the same for all users and needs no request.
 */
export function Avatar({ name, isGroup = false, picture }: AvatarProps) {
  if (picture !== undefined)
    return <img class={isGroup ? 'avatar group' : 'avatar'} src={picture} alt="" />
  const hue = [...name].reduce(
    (total, letter) => (total * 31 + (letter.codePointAt(0) ?? 0)) % 360,
    7,
  )
  const [first = '?'] = [...name]
  return (
    <svg class="avatar" viewBox="0 0 40 40" aria-hidden="true">
      <rect width="40" height="40" rx={isGroup ? 12 : 20} fill={`hsl(${hue} 45% 42%)`} />
      <text x="20" y="26" text-anchor="middle" fill="#fff" font-size="18">
        {first.toUpperCase()}
      </text>
    </svg>
  )
}

interface PersonProps {
  readonly session: AccountSession
  readonly name: string
}

export function PersonAvatar({ session: { profiles }, name }: PersonProps) {
  return <Avatar name={name} picture={profiles.pictureUrlSignalOf(name)?.value} />
}

/** The picture of a chat with a person or a group. */
export function ChatAvatar({
  session,
  conversation,
}: {
  readonly session: AccountSession
  readonly conversation: string
}) {
  if (conversation.startsWith('@'))
    return <PersonAvatar session={session} name={conversation.slice(1)} />
  const info = session.chats.byKey.value.get(conversation)?.conversation
  const picture = info && session.profiles.groupPictureUrlSignalOf(info)?.value
  if (!info?.isNotes) return <Avatar name={info?.title ?? ''} isGroup picture={picture} />
  return (
    <svg class="avatar" viewBox="0 0 40 40" aria-hidden="true">
      <path
        d="M9 5h22v30H9zm5 9h12m-12 6h12m-12 6h7"
        fill="none"
        stroke="currentColor"
        stroke-width="2"
        stroke-linejoin="round"
      />
    </svg>
  )
}

/** A person's display name, always followed by the registered name, which is unique. */
export function PersonName({ session: { profiles }, name }: PersonProps) {
  return (
    <DisplayAndRegisteredName name={name} called={profiles.byName.value.get(name)?.displayName} />
  )
}

interface DisplayAndRegisteredNameProps {
  readonly name: string
  readonly called: string | undefined
}

export function DisplayAndRegisteredName({ name, called }: DisplayAndRegisteredNameProps) {
  if (called === undefined) return <>{name}</>
  return (
    <span class="called">
      <bdi>{called}</bdi> <small>{name}</small>
    </span>
  )
}
