/** Loads components when they are first shown, so that the page opens sooner. */
import { signal } from '@preact/signals'
import type { FunctionComponent } from 'preact'
import { useEffect } from 'preact/hooks'
import { errorDisplayText } from '../i18n/translations.js'
import { ErrorAlert } from './problem.js'

/**
 * Returns a component that loads its implementation on first use.
 * @param load Imports the module and returns the component.
 * @param Fallback Is rendered until the component has loaded. Without it, only a load error is shown.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<FunctionComponent<Props>>,
  Fallback?: FunctionComponent<Props>,
): FunctionComponent<Props> {
  const loaded = signal<FunctionComponent<Props> | undefined>(undefined)
  const problem = signal<string | undefined>(undefined)
  const loadComponent = async () => {
    try {
      loaded.value = await load()
      problem.value = undefined
    } catch (error) {
      problem.value = errorDisplayText(error)
    }
  }
  return function Later(props: Props) {
    useEffect(() => {
      if (loaded.peek() === undefined) void loadComponent()
    }, [])
    const Component = loaded.value
    if (Component !== undefined) return <Component {...props} />
    return Fallback === undefined ? <ErrorAlert text={problem.value} /> : <Fallback {...props} />
  }
}
