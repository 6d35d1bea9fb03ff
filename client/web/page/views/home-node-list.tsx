/** Lists the home nodes, which store the name's messages, shows whether they respond, and lets the user change them. */
import { useCallback, useEffect, useState } from 'preact/hooks'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import {
  type HomeNode,
  inputLimits,
  type Rookery,
  type WordsOptions,
} from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import type { AccountSession } from '../page.js'
import { ConfirmButton } from './confirm-button.js'
import { ErrorAlert } from './problem.js'
import { runAsOwner } from './run-as-owner.js'
import { useAsyncTaskState } from './use-task.js'

export function HomeNodeList({ session: { account } }: { readonly session: AccountSession }) {
  const labels = deviceTranslations.value.homes
  const [nodes, setNodes] = useState<readonly HomeNode[] | undefined>(undefined)
  const task = useAsyncTaskState()
  const { run } = task
  const change = useCallback(
    (work: (nodes: Rookery['homeNodes'], options: WordsOptions) => Promise<unknown>) =>
      run(async () => {
        const { homeNodes } = await account.waitForOnlineRookery()
        await runAsOwner((options) => work(homeNodes, options))
        setNodes(await homeNodes.list())
      }),
    [account, run],
  )
  useEffect(() => {
    void change(async () => {})
  }, [change])
  /** Leaving a node that does not respond may lose messages, so the user must confirm it. */
  const leaveButton = (
    action: 'move' | 'remove',
    { node, answers }: Pick<HomeNode, 'node' | 'answers'>,
  ) => {
    const leave = () =>
      change((all, options) => all[action](node, { ...options, leaveSilent: () => !answers }))
    return answers ? (
      <button type="button" disabled={task.isRunning} onClick={leave}>
        {labels[action]}
      </button>
    ) : (
      <ConfirmButton
        question={labels.loss}
        action={labels[action]}
        isDisabled={task.isRunning}
        onConfirm={leave}
      >
        {labels[action]}
      </ConfirmButton>
    )
  }
  return (
    <>
      <ul class="members">
        {nodes?.map(({ node, member, answers }) => (
          <li key={bytesToHex(node)}>
            <span>
              {bytesToHex(node.subarray(0, 4))}:{' '}
              {member === undefined ? labels.left : answers ? labels.answers : labels.silent}
            </span>
            <span class="buttons">
              {leaveButton('move', { node, answers })}
              {nodes.length > 1 && leaveButton('remove', { node, answers })}
            </span>
          </li>
        ))}
      </ul>
      <ErrorAlert text={task.problem} />
      {task.isRunning && <p role="status">{labels.asking}</p>}
      {nodes !== undefined && nodes.length < inputLimits.homeNodesMax && (
        <button
          type="button"
          disabled={task.isRunning}
          onClick={() => change((all, options) => all.add(options))}
        >
          {labels.add}
        </button>
      )}
    </>
  )
}
