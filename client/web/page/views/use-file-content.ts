/** Hooks that load the content of a message's file, for viewing or saving. */
import { type ReadonlySignal, type Signal, useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useEffect } from 'preact/hooks'
import type { Message } from '../../../library/browser.js'
import type { FileParts, MessageFiles } from '../account/message-files.js'
import { problemText } from '../i18n/words.js'

/**
 * The time after a message's arrival before the page fetches its file automatically. By then the library has fetched it
 * after its own delay. A node must not see a user fetch a file just after receiving an envelope.
 */
const byItselfMs = 65_000
/** Files within this distance of the viewport are loaded in advance. */
const nearView = '600px'

export interface FileLoading {
  /** Whether the page is waiting for the file to download. */
  readonly isComing: ReadonlySignal<boolean>
  readonly problem: ReadonlySignal<string | undefined>
  /** Loads the file. Returns undefined on failure, and sets `problem` unless the download was stopped. */
  load(): Promise<FileParts | undefined>
}

export function useFileLoading({ key }: Message, files: MessageFiles): FileLoading {
  const isComing = useSignal(false)
  const problem = useSignal<string | undefined>(undefined)
  const load = async () => {
    isComing.value = true
    problem.value = undefined
    try {
      return await files.fetch(key)
    } catch (error) {
      if (!isStopped(error)) problem.value = problemText(error)
      return undefined
    } finally {
      isComing.value = false
    }
  }
  return { isComing, problem, load }
}

function isStopped(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  return error.name === 'AbortError' || ('code' in error && error.code === 'aborted')
}

/**
 * Loads a file from local storage as soon as its frame is near the viewport.
 * @param autoDownload Whether to download the file if it is not stored locally.
 */
export function useShownContent(
  { key, arrivedAtMs }: Message,
  files: MessageFiles,
  frame: RefObject<Element | null>,
  { load, problem }: FileLoading,
  comesByItself: boolean,
): Signal<FileParts | undefined> {
  const parts = useSignal<FileParts | undefined>(undefined)
  const isNear = useSignal(false)
  useEffect(() => {
    const { current: element } = frame
    if (element === null) return
    const follow = (entries: readonly IntersectionObserverEntry[]) => {
      isNear.value = entries.at(-1)?.isIntersecting === true
    }
    const observer = new IntersectionObserver(follow, { rootMargin: nearView })
    observer.observe(element)
    return () => observer.disconnect()
  }, [frame, isNear])
  const isUnderWay = files.progressOf(key).value?.direction === 'down'
  useEffect(() => {
    if (!isNear.value || isUnderWay || parts.peek() !== undefined) return
    let isOver = false
    let timer: ReturnType<typeof setTimeout> | undefined
    const fetch = async () => {
      parts.value = await load()
    }
    const look = async () => {
      const found = await files.here(key)
      if (isOver) return
      if (found !== undefined) parts.value = found
      else if (comesByItself && problem.peek() === undefined) {
        timer = setTimeout(fetch, Math.max(0, arrivedAtMs + byItselfMs - Date.now()))
      }
    }
    void look()
    return () => {
      isOver = true
      clearTimeout(timer)
    }
  }, [key, isNear.value, isUnderWay, comesByItself])
  return parts
}
