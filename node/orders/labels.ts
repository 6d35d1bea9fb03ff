/** Shows members by their labels. */

export interface MemberLabel {
  /** The node key in hex. */
  readonly nodeKey: string
  readonly label: string
  /** How to reach the operator. It may be empty. */
  readonly contact: string
}

/** Appends a member's label, if any, to its key or key prefix. Quoting keeps it apart from the surrounding text. */
export function withLabel(shownKey: string, label: string | undefined): string {
  return label ? `${shownKey} ${JSON.stringify(label)}` : shownKey
}

/** Returns the prefix of a node key with the member's label. Labels need not be unique, so none is shown alone. */
export function formatMember(nodeKey: string, labels: readonly MemberLabel[] = []): string {
  return withLabel(nodeKey.slice(0, 8), labels.find((one) => one.nodeKey === nodeKey)?.label)
}
