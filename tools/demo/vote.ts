/**
 * `npm run demo:vote`: a community votes in secret although one member node cheats, and a service admits users without
 * learning who they are.
 */
import { runStoryAndExit } from './run-story.js'
import { cheating, runVoteStory, storyMembers } from './vote-story.js'

await runStoryAndExit({
  scriptName: 'npm run demo:vote --',
  about:
    'People vote at four nodes. One node cheats: it gives one person no ballot and rejects votes for one choice. An outsider ' +
    'verifies the result with a file, and a service admits each person once. Uses real nodes, a local mixnet and the Nym SDK. ' +
    'Deletes everything afterwards.',
  title: 'A community on Rookery votes: four nodes and a mixnet.',
  members: storyMembers,
  people: 30,
  cheating,
  tell: runVoteStory,
})
