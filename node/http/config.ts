/** The configuration of the node's HTTP server: where it listens, and who has access. */
export interface HttpConfig {
  readonly host: string
  /** The port to listen on, or 0 for any free port. */
  readonly port: number
  /**
   * The token that every request must carry. Without one, only this machine has access, or clients with a certificate
   * that `tls` accepts.
   */
  readonly token?: string | undefined
  readonly tls?: TlsConfig | undefined
  /** Whether the API also offers name lookups. An observer of the connection then learns who looks up whom. */
  readonly lookups: boolean
  /** The URL of the packet counters of a local mixnet's nodes. */
  readonly countersUrl?: string | undefined
}

export interface TlsConfig {
  readonly cert: string
  readonly key: string
  /** The certificate authority (PEM) from which every client must have a certificate. */
  readonly clientCa?: string | undefined
}
