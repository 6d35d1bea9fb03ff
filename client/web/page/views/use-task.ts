/** The state of an asynchronous action that a button starts and that may fail. */
import { useCallback, useState } from 'preact/hooks'
import { errorDisplayText } from '../i18n/translations.js'

export interface AsyncTaskState {
  readonly isRunning: boolean
  /** The error text of the last run, if it failed. */
  readonly problem: string | undefined
  /** Runs `work`, and returns whether it succeeded. */
  run(work: () => Promise<unknown>): Promise<boolean>
}

export function useAsyncTaskState(): AsyncTaskState {
  const [isRunning, setRunning] = useState(false)
  const [problem, setProblem] = useState<string | undefined>(undefined)
  const run = useCallback(async (work: () => Promise<unknown>) => {
    setRunning(true)
    setProblem(undefined)
    try {
      await work()
      return true
    } catch (error) {
      setProblem(errorDisplayText(error))
      return false
    } finally {
      setRunning(false)
    }
  }, [])
  return { isRunning, problem, run }
}
