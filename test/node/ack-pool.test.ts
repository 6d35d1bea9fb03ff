import { Worker } from 'node:worker_threads'
import t from 'tap'
import { AckPool } from '../../node/responder/ack-pool.js'

t.test('closing terminates no thread that is still loading its modules', async (t) => {
  const { terminate, emit } = Worker.prototype
  const loaded = new Set<Worker>()
  const wereLoaded = new Set<boolean>()
  Worker.prototype.emit = function (type, ...values) {
    if (type === 'message') loaded.add(this)
    return emit.call(this, type, ...values)
  }
  Worker.prototype.terminate = function () {
    wereLoaded.add(loaded.has(this))
    return terminate.call(this)
  }
  t.teardown(() => Object.assign(Worker.prototype, { terminate, emit }))
  await new AckPool({
    onRefilled: () => t.fail('refilled'),
    onError: (error) => t.error(error),
  }).close()
  t.strictSame([...wereLoaded], [true])
})
