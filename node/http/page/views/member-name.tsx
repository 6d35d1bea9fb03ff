import { presence } from '../node-data.js'
import { shortKey } from './format.js'

/** Shows the prefix of a node key with the member's label, which is untrusted text and never stands alone. */
export function MemberName({ nodeKey }: { readonly nodeKey: string }) {
  const label = presence.value?.nodes.find((node) => node.nodeKey === nodeKey)?.label
  return (
    <>
      <code>{shortKey(nodeKey)}</code>
      {label !== undefined && (
        <>
          {' “'}
          <bdi>{label}</bdi>”
        </>
      )}
    </>
  )
}
