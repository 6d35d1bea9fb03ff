/** `npm run demo:disaster`: a federation outlives its founder and its quorum, and its operators act on abuse. */
import { runDisasterStory } from './disaster-story.js'
import { runStoryAndExit } from './run-story.js'

await runStoryAndExit({
  scriptName: 'npm run demo:disaster --',
  about:
    'The founder of a federation vanishes. Then two of four members lose their disks, the operators recover, and an ' +
    'old disk comes back. A name is suspended and reinstated. Three users chat after each step. Uses real nodes, a ' +
    'local mixnet and the Nym SDK. Deletes everything afterwards.',
  title: 'A Rookery federation survives its disasters: four members, a spare server and a mixnet.',
  members: 4,
  mirrors: 1,
  tell: runDisasterStory,
})
