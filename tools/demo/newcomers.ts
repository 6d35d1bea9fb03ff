/**
 * `npm run demo:newcomers`: two users follow only the manual, and a home node that they share is killed between their
 * messages.
 */
import { runNewcomersStory, storyMembers } from './newcomers-story.js'
import { runStoryAndExit } from './run-story.js'

await runStoryAndExit({
  scriptName: 'npm run demo:newcomers --',
  about:
    'Two people use only init, register, send and inbox, while one of their home nodes is killed. ' +
    'Uses real nodes, a local mixnet and the command line. Deletes everything afterwards.',
  title: 'Two newcomers on Rookery: init, register, send, inbox.',
  members: storyMembers,
  tell: runNewcomersStory,
})
