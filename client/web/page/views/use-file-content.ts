/** What the file of a message holds, for who looks at it or saves it. */
import { type ReadonlySignal, type Signal, useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useEffect } from 'preact/hooks'
import type { Message } from '../../../library/browser.js'
import type { FileParts, MessageFiles } from '../account/message-files.js'
import { problemText } from '../i18n/words.js'

/** By then the Rookery has fetched it: a node must not see who takes a file just when a letter has come to him. */
const byItselfMs = 65_000
/** What will soon be in view is got ready. */
const nearView = '600px'

export interface FileLoading {
  /** Somebody here waits for it. */
  readonly isComing: ReadonlySignal<boolean>
  readonly problem: ReadonlySignal<string | undefined>
  /** @returns undefined: it does not come, and `problem` says why unless it was stopped */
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
 * Takes what is here as soon as it is nearly in view.
 * @param comesByItself whether it is also fetched then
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
