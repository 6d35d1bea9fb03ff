/** A friend's link names who sent it. The home remembers that name from `init` until its own is registered. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const fileIn = (folder: string) => join(folder, 'inviter')

/** @param page the address of a chat page, where the link then opens the chat with `name` */
export function friendLink(name: string, invite: string, page: string | undefined): string {
  return page === undefined ? `${name}@${invite}` : `${page}#/${name}?${invite}`
}

/** Undefined: it is no `friendLink`. */
export function inviterIn(link: string): string | undefined {
  return /(?:^|\s|#\/)([a-z0-9._-]{1,64})[@?]rookery:/.exec(link)?.[1]
}

export function keepInviter(folder: string, link: string): void {
  const name = inviterIn(link)
  if (name !== undefined) writeFileSync(fileIn(folder), `${name}\n`, { mode: 0o600 })
}

/** Gives the name once. Undefined: no friend's link was used. */
export function takeInviter(folder: string): string | undefined {
  try {
    const name = /^[a-z0-9._-]+$/.exec(readFileSync(fileIn(folder), 'utf8').trim())?.[0]
    rmSync(fileIn(folder))
    return name
  } catch {
    return undefined
  }
}
