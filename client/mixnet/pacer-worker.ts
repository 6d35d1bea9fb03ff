/** The entry point of the pacer's thread in Node.js. `client-thread.ts` starts it. */
import { workerData } from 'node:worker_threads'
import { openNodeSocket } from './node-socket.js'
import { servePacerAt } from './stream/pacer-service.js'

servePacerAt(workerData as MessagePort, openNodeSocket)
