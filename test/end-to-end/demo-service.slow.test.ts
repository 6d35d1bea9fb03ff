/** Runs `npm run demo:service -- --json`. */
import t from 'tap'
import { runProgram } from '../support/run-program.js'

t.test(
  'an installed client calls a service by name, and follows it to another gateway',
  async (t) => {
    const args = ['--json', '--mean-delay-ms', '0']
    const { code, stdout, stderr } = await runProgram('dist/tools/demo/service.js', args)
    t.equal(code, 0, stderr)
    t.equal(new Set(JSON.parse(stdout).gateways).size, 2)
  },
)
