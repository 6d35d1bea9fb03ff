/** The reason why a release cannot be built. Its message tells the user what to do. */
export class ReleaseError extends Error {}
