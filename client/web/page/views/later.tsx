/** Loads components when they are first shown, so that the page opens sooner. */
import { signal } from '@preact/signals'
import type { FunctionComponent } from 'preact'
import { useEffect } from 'preact/hooks'
import { problemText } from '../i18n/words.js'
import { Problem } from './problem.js'

/**
 * Returns a component that loads its implementation on first use.
 * @param load Imports the module and returns the component.
 * @param Fallback Is rendered until the component has loaded. Without it, only a load error is shown.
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
