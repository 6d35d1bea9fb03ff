/** Advances this device's ratchet without sending anything. Receivers treat the skipped keys like those of lost messages. */
import { consumeRatchet } from 'ts-mls/secretTree.js'
import type { DeviceMlsEngine } from './engine.js'
import { type MlsGroupHandle, runAndMarkGroupSpent } from './group.js'

export function skipMessageKeys(
  { suite }: DeviceMlsEngine,
  group: MlsGroupHandle,
  count: number,
): Promise<MlsGroupHandle> {
  return runAndMarkGroupSpent(group, async (state) => {
    let { secretTree } = state
    for (let i = 0; i < count; i++) {
      const { newTree, consumed } = await consumeRatchet(
        secretTree,
        2 * state.privatePath.leafIndex,
        'application',
        suite,
      )
      for (const secret of consumed) secret.fill(0)
      secretTree = newTree
    }
    return { mls: { ...state, secretTree } }
  })
}
