/** What we use of the package, which brings no types. */
declare module 'web-push' {
  interface RequestOptions {
    readonly vapidDetails: {
      /** `mailto:` or https. */
      readonly subject: string
      /** Both in base64url. */
      readonly publicKey: string
      readonly privateKey: string
    }
    /** How long the service keeps what it cannot deliver, in seconds. */
    readonly TTL: number
    readonly urgency: 'very-low' | 'low' | 'normal' | 'high'
    /** What it keeps under the same topic is replaced. */
    readonly topic: string
  }
  /** Makes a request, and sends nothing. */
  export function generateRequestDetails(
    subscription: { readonly endpoint: string },
    payload: null,
    options: RequestOptions,
  ): { readonly headers: Readonly<Record<string, string | number>> }
}
