/**
 * Works around an unhandled rejection in ts-mls. It validates all Add proposals of a commit concurrently, but awaits
 * them in turn. If it refuses two, the second rejection is never caught, which ends a Node.js process. So this module
 * validates several additions beforehand, one at a time.
 */
import type { CiphersuiteImpl, ClientState, Proposal } from 'ts-mls'
import { applyProposals } from 'ts-mls/clientState.js'
import { emptyPskIndex } from 'ts-mls/pskIndex.js'
import { toLeafIndex } from 'ts-mls/treemath.js'

/**
 * Checks that each member that a commit adds can be added.
 * @param committer The leaf index of the member who makes the commit.
 * @throws the error of ts-mls for the first member that cannot be added
 */
export async function expectAddProposalsValid(
  suite: CiphersuiteImpl,
  state: ClientState,
  proposals: readonly Proposal[],
  committer: number,
): Promise<void> {
  const additions = proposals.filter(({ proposalType }) => proposalType === 'add')
  if (additions.length < 2) return
  // A device that rejoins is removed in the same commit. Without the removals, it would appear twice in the tree.
  const removals = proposals.filter(({ proposalType }) => proposalType === 'remove')
  const isOwn = committer === state.privatePath.leafIndex
  for (const addition of additions) {
    const subset = [...removals, addition].map((proposal) => {
      return { proposalOrRefType: 'proposal', proposal } as const
    })
    await applyProposals(state, subset, toLeafIndex(committer), emptyPskIndex, isOwn, suite)
  }
}
