import { connectPlainSdk, type WasmClient } from '../../tools/demo/plain-sdk.js'

/**
 * Hosts the unmodified WASM SDK in its own process, because the SDK's timers never end and its socket never reconnects.
 * It runs as a child of sdk-client.ts, and takes commands over IPC.
 */

export type Order =
  | {
      readonly type: 'connect'
      readonly id: number
      readonly name: string
      readonly options: object
    }
  | { readonly type: 'send'; readonly id: number; readonly name: string; readonly to: string }
  | {
      readonly type: 'sendAnonymous'
      readonly id: number
      readonly name: string
      readonly to: string
      readonly surbs: number
    }
  | { readonly type: 'reply'; readonly id: number; readonly name: string; readonly tag: string }

export type Report =
  | { readonly type: 'done'; readonly id: number; readonly value: string }
  | { readonly type: 'failed'; readonly id: number; readonly message: string }
  | {
      readonly type: 'received'
      readonly name: string
      readonly base64: string
      readonly tag: string | undefined
    }

const clients = new Map<string, WasmClient>()

async function obey(order: Order & { readonly base64?: string }): Promise<string> {
  if (order.type === 'connect') {
    const client = await connectPlainSdk((bytes, tag) => {
      const base64 = Buffer.from(bytes).toString('base64')
      report({ type: 'received', name: order.name, base64, tag })
    }, order.options)
    clients.set(order.name, client)
    return client.selfAddress()
  }
  const client = clients.get(order.name)
  if (client === undefined) throw new Error(`${order.name} is not connected`)
  const bytes = new Uint8Array(Buffer.from(order.base64 ?? '', 'base64'))
  if (order.type === 'send') await client.send_regular_message(bytes, order.to)
  else if (order.type === 'reply') await client.send_reply(bytes, order.tag)
  else await client.send_anonymous_message(bytes, order.to, order.surbs)
  return ''
}

function report(message: Report): void {
  process.send?.(message)
}

process.on('message', (order: Order) => {
  obey(order).then(
    (value) => report({ type: 'done', id: order.id, value }),
    (error: unknown) => report({ type: 'failed', id: order.id, message: String(error) }),
  )
})
process.on('disconnect', () => process.exit(0))
