/**
 * `npm run demo:community`: a federation gives out names by invitation, and a flood from strangers does not block its
 * users.
 */
import { runCommunityStory, storyMembers } from './community-story.js'
import { runStoryAndExit } from './run-story.js'

await runStoryAndExit({
  scriptName: 'npm run demo:community --',
  about:
    'Four nodes accept names by invitation only. A friend joins with a link, a stranger cannot, a flood of messages ' +
    'does not block friends, and somebody asks to join a group. Uses real nodes, a local mixnet and the Nym SDK. ' +
    'Deletes everything afterwards.',
  title: 'A community on Rookery decides who can join: four nodes and a mixnet.',
  members: storyMembers,
  tell: runCommunityStory,
})
