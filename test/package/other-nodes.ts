/** Other versions of Node.js, from npm. They are fetched only with ROOKERY_TEST_NODES=fetch, which CI sets. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import process from 'node:process'
import { npm } from './install.js'

export const canFetchNode = process.env.ROOKERY_TEST_NODES === 'fetch'
export const skip = canFetchNode
  ? false
  : 'ROOKERY_TEST_NODES=fetch fetches two older versions of Node.js'
export const oldestNode = '20.19.6'

/** Returns the path of a Node.js executable, which is downloaded once. */
export async function fetchNode(version: string): Promise<string> {
  const cache = process.env.XDG_CACHE_HOME || join(homedir(), '.cache')
  const place = join(cache, 'rookery', `test-node-${version}`)
  const name = `node-${process.platform}-${process.arch}`
  const program = join(place, 'node_modules', name, 'bin/node')
  if (existsSync(program)) return program
  mkdirSync(place, { recursive: true })
  writeFileSync(join(place, 'package.json'), '{ "private": true }')
  await npm(['install', '--ignore-scripts', '--no-save', `${name}@${version}`], place)
  return program
}

/** Returns an environment in which `node` is the given executable. */
export function envOf(node: string): NodeJS.ProcessEnv {
  return { ...process.env, PATH: `${dirname(node)}${delimiter}${process.env.PATH}` }
}
