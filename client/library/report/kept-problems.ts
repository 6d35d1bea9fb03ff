/**
 * Saves recent problems in the home's settings. Each command is a separate process, so the one that makes a report
 * could not see them otherwise.
 */
import type { PortableHome } from '../../store/portable-home.js'
import { hourMs, type Problem, recentProblems, takeUpProblems } from './problems.js'

type Settings = Pick<PortableHome, 'setting' | 'saveSettings'>

const key = 'recent problems'
/** How long problems are kept. Older ones are of no interest for a report. */
const keptHours = 7 * 24

export function loadProblems(home: Settings): void {
  const kept = home.setting(key)
  if (kept === undefined) return
  const oldest = Math.floor(Date.now() / hourMs) - keptHours
  const problems: readonly Problem[] = JSON.parse(kept)
  takeUpProblems(problems.filter(({ hour }) => hour >= oldest))
}

export async function keepProblems(home: Settings): Promise<void> {
  const problems = recentProblems()
  const text = JSON.stringify(problems)
  if (problems.length === 0 || text === home.setting(key)) return
  try {
    await home.saveSettings({ [key]: text })
  } catch {
    // Ignore the failure. A full disk is reported elsewhere, and losing this list does not justify another error.
  }
}
