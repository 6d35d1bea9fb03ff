/** Describes the runtime for a bug report, without anything that identifies the machine. */
export function describeSystem(): string {
  return `Node.js ${process.versions.node}, ${process.platform} ${process.arch}`
}
