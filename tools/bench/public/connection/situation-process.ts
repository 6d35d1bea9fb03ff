/** Measures one situation with one version, and prints its figures as JSON. */
import process from 'node:process'
import { startScene } from './scene.js'
import { fallAsleep } from './simulated-sleep.js'
import { situations } from './situations.js'

const [name = '', folder = '', data = ''] = process.argv.slice(2)
const figures = await situations[name]?.measure({
  folder,
  fallAsleep,
  startScene: () => startScene(folder, data),
})
// A jammed client would take minutes to close.
process.stdout.write(JSON.stringify(figures), () => process.exit())
