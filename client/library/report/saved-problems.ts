/**
 * Saves recent problems in the home's settings. Each command is a separate process, so the one that makes a report
 * could not see them otherwise.
 */
import type { PortableHome } from '../../store/portable-home.js'
import { addEarlierProblems, hourMs, type RecordedError, recentProblems } from './problems.js'

type Settings = Pick<PortableHome, 'setting' | 'saveSettings'>

const settingKey = 'recent problems'
/** How long problems are kept. Older ones are of no interest for a report. */
const retentionHours = 7 * 24

export function restoreRecentProblems(home: Settings): void {
  const stored = home.setting(settingKey)
  if (stored === undefined) return
  const oldest = Math.floor(Date.now() / hourMs) - retentionHours
  const problems: readonly RecordedError[] = JSON.parse(stored)
  addEarlierProblems(problems.filter(({ hour }) => hour >= oldest))
}

export async function saveRecentProblems(home: Settings): Promise<void> {
  const problems = recentProblems()
  const text = JSON.stringify(problems)
  if (problems.length === 0 || text === home.setting(settingKey)) return
  try {
    await home.saveSettings({ [settingKey]: text })
  } catch {
    // Ignore the failure. A full disk is reported elsewhere, and losing this list does not justify another error.
  }
}
