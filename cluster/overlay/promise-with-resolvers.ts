/**
 * A polyfill for `Promise.withResolvers`, which libp2p needs and Node.js has only from version 22. Import it before
 * libp2p.
 */

interface Resolvers<Value> {
  readonly promise: Promise<Value>
  readonly resolve: (value: Value | PromiseLike<Value>) => void
  readonly reject: (reason?: unknown) => void
}

function withResolvers<Value>(this: PromiseConstructor): Resolvers<Value> {
  const settle: Partial<{ -readonly [Key in keyof Resolvers<Value>]: Resolvers<Value>[Key] }> = {}
  const promise = new this<Value>((resolve, reject) => {
    settle.resolve = resolve
    settle.reject = reject
  })
  return { ...settle, promise } as Resolvers<Value>
}

if (!('withResolvers' in Promise)) {
  Object.defineProperty(Promise, 'withResolvers', {
    value: withResolvers,
    writable: true,
    configurable: true,
  })
}
