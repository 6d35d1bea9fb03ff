/** Recognises host names and addresses of the local machine. */

/**
 * Whether a host is a loopback name or address.
 * @param host A host as in URLs and requests, with or without a port, or an IPv6 address without brackets.
 */
export function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d{1,3}){3}|\[::1\])(:\d{1,5})?$|^::1$/i.test(host)
}
