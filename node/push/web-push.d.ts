/** Types for the parts of `web-push` that this node uses. The package ships none. */
declare module 'web-push' {
  interface RequestOptions {
    readonly vapidDetails: {
      /** The sender's contact address: a `mailto:` or https URL. */
      readonly subject: string
      /** The VAPID key pair. Both keys are in base64url. */
      readonly publicKey: string
      readonly privateKey: string
    }
    /** How long the push service keeps a message that it cannot deliver, in seconds. */
    readonly TTL: number
    readonly urgency: 'very-low' | 'low' | 'normal' | 'high'
    /** The message replaces any undelivered one with the same topic. */
    readonly topic: string
  }
  /** Builds a push request without sending it. */
  export function generateRequestDetails(
    subscription: { readonly endpoint: string },
    payload: null,
    options: RequestOptions,
  ): { readonly headers: Readonly<Record<string, string | number>> }
}
