/** `npm run demo`: users of four nodes exchange messages while users go offline and a node fails. */

import { runMessagesStory, storyMembers } from './messages-story.js'
import { runStoryAndExit } from './run-story.js'

await runStoryAndExit({
  scriptName: 'npm run demo --',
  about:
    'Three people write to each other: one is offline, a node fails, they create a group, one adds a device. ' +
    'Uses real nodes, a local mixnet and the Nym SDK. Deletes everything afterwards.',
  title: 'Messages on Rookery: three users, four nodes, a mixnet between them.',
  members: storyMembers,
  tell: runMessagesStory,
})
