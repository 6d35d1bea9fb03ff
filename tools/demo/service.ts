/** `npm run demo:service`: a program reaches a service on the plain Nym SDK by its name, also after the service has moved. */
import { runStoryAndExit } from './run-story.js'
import { runServiceStory } from './service-story.js'

await runStoryAndExit({
  scriptName: 'npm run demo:service --',
  about:
    'An echo service on the plain Nym SDK publishes its address under a name. A short client, installed from the package in an ' +
    'empty folder, calls it, and follows it to another gateway. Uses real nodes and a local mixnet, and needs the npm registry. ' +
    'Deletes everything afterwards.',
  title: 'A name for a Nym service: three nodes and a mixnet.',
  members: 3,
  tell: runServiceStory,
})
