/** Hooks that load the content of a message's file, for viewing or saving. */
import { type ReadonlySignal, type Signal, useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import type { Message } from '../../../library/browser.js'
import type { FileChunks, MessageFiles } from '../account/message-files.js'
import { errorDisplayText } from '../i18n/translations.js'
import { autoDownloadDelayMs } from '../limits.js'

/** Files within this distance of the viewport are loaded in advance. */
const preloadMargin = '600px'

export interface FileLoading {
  /** Whether the page is waiting for the file to download. */
  readonly isComing: ReadonlySignal<boolean>
  readonly problem: ReadonlySignal<string | undefined>
  /** Loads the file. Returns undefined on failure, and sets `problem` unless the download was stopped. */
  load(): Promise<FileChunks | undefined>
}

export function useFileLoading({ key }: Message, files: MessageFiles): FileLoading {
  const isDownloading = useSignal(false)
  const problem = useSignal<string | undefined>(undefined)
  const load = async () => {
    isDownloading.value = true
    problem.value = undefined
    try {
      return await files.readOrDownload(key)
    } catch (error) {
      if (!isAbortError(error)) problem.value = errorDisplayText(error)
      return undefined
    } finally {
      isDownloading.value = false
    }
  }
  return { isComing: isDownloading, problem, load }
}

function isAbortError(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  return error.name === 'AbortError' || ('code' in error && error.code === 'aborted')
}

/**
 * Loads a file from local storage as soon as its frame is near the viewport.
 * @param autoDownload Whether to download the file if it is not stored locally.
 */
export function useContentWhenNear(
  { key, arrivedAtMs }: Message,
  files: MessageFiles,
  frame: RefObject<Element | null>,
  { load, problem }: FileLoading,
  autoDownload: boolean,
): Signal<FileChunks | undefined> {
  const fileChunks = useSignal<FileChunks | undefined>(undefined)
  const isNear = useSignal(false)
  /** A download that the user has stopped must not start again by itself. */
  const hasTried = useRef(false)
  useEffect(() => {
    const { current: element } = frame
    if (element === null) return
    const handleIntersection = (entries: readonly IntersectionObserverEntry[]) => {
      isNear.value = entries.at(-1)?.isIntersecting === true
    }
    const observer = new IntersectionObserver(handleIntersection, { rootMargin: preloadMargin })
    observer.observe(element)
    return () => observer.disconnect()
  }, [frame, isNear])
  const isUnderWay = files.transferProgressSignalOf(key).value?.direction === 'down'
  useEffect(() => {
    if (!isNear.value || isUnderWay || fileChunks.peek() !== undefined) return
    let isCancelled = false
    let timer: ReturnType<typeof setTimeout> | undefined
    const fetch = async () => {
      hasTried.current = true
      const loaded = await load()
      fileChunks.value ??= loaded
    }
    const loadLocalOrSchedule = async () => {
      const found = await files.readIfStoredLocally(key)
      if (isCancelled) return
      // The download may have set the content too. Replacing it would decode a picture again, which flickers.
      if (found !== undefined) fileChunks.value ??= found
      else if (autoDownload && !hasTried.current && problem.peek() === undefined) {
        timer = setTimeout(fetch, Math.max(0, arrivedAtMs + autoDownloadDelayMs - Date.now()))
      }
    }
    void loadLocalOrSchedule()
    return () => {
      isCancelled = true
      clearTimeout(timer)
    }
  }, [key, isNear.value, isUnderWay, autoDownload])
  return fileChunks
}
