/** Something that a button starts, and that may fail. */
import { useCallback, useState } from 'preact/hooks'
import { problemText } from '../i18n/words.js'

export interface Task {
  readonly isRunning: boolean
  /** What went wrong the last time. */
  readonly problem: string | undefined
  /** @returns whether it worked */
  run(work: () => Promise<unknown>): Promise<boolean>
}

export function useTask(): Task {
  const [isRunning, setRunning] = useState(false)
  const [problem, setProblem] = useState<string | undefined>(undefined)
  const run = useCallback(async (work: () => Promise<unknown>) => {
    setRunning(true)
    setProblem(undefined)
    try {
      await work()
      return true
    } catch (error) {
      setProblem(problemText(error))
      return false
    } finally {
      setRunning(false)
    }
  }, [])
  return { isRunning, problem, run }
}
