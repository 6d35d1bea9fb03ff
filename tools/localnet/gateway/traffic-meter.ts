import type { Socket } from 'node:net'

/** The total traffic between a gateway and its clients since it started. Byte counts exclude TCP and TLS headers. */
export interface GatewayTraffic {
  readonly connections: number
  readonly receivedBytes: number
  readonly sentBytes: number
}

export class TrafficMeter {
  readonly #open = new Set<Socket>()
  #closed: GatewayTraffic = { connections: 0, receivedBytes: 0, sentBytes: 0 }

  trackSocket(socket: Socket): void {
    this.#open.add(socket)
    socket.once('close', () => {
      this.#open.delete(socket)
      this.#closed = plusSocketTraffic(this.#closed, socket)
    })
  }

  total(): GatewayTraffic {
    return [...this.#open].reduce(plusSocketTraffic, this.#closed)
  }
}

function plusSocketTraffic(traffic: GatewayTraffic, socket: Socket): GatewayTraffic {
  return {
    connections: traffic.connections + 1,
    receivedBytes: traffic.receivedBytes + socket.bytesRead,
    sentBytes: traffic.sentBytes + socket.bytesWritten,
  }
}
