/** Parts of the page that are fetched when they are first shown, so that it opens sooner. */
import { signal } from '@preact/signals'
import type { FunctionComponent } from 'preact'
import { useEffect } from 'preact/hooks'
import { problemText } from '../i18n/words.js'
import { Problem } from './problem.js'

/**
 * @param load imports its file, and gives the component
 * @param Meanwhile is shown until it is there: nothing when absent
 */
export function later<Props extends object>(
  load: () => Promise<FunctionComponent<Props>>,
  Meanwhile?: FunctionComponent<Props>,
): FunctionComponent<Props> {
  const loaded = signal<FunctionComponent<Props> | undefined>(undefined)
  const problem = signal<string | undefined>(undefined)
  const fetchPart = async () => {
    try {
      loaded.value = await load()
      problem.value = undefined
    } catch (error) {
      problem.value = problemText(error)
    }
  }
  return function Later(props: Props) {
    useEffect(() => {
      if (loaded.peek() === undefined) void fetchPart()
    }, [])
    const Part = loaded.value
    if (Part !== undefined) return <Part {...props} />
    return Meanwhile === undefined ? <Problem text={problem.value} /> : <Meanwhile {...props} />
  }
}
