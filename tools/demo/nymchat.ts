/**
 * `npm run demo:nymchat`: nymCHAT clients use Rookery nodes as their servers, each through its own nym-client and a
 * local mixnet.
 */
import { runNymchatStory, storyMembers } from './nymchat-story.js'
import { runStoryAndExit } from './run-story.js'

await runStoryAndExit({
  scriptName: 'npm run demo:nymchat --',
  about:
    'Two nymCHAT clients use two Rookery nodes: register, login, query, send messages, one goes offline and ' +
    'comes back. Uses real nodes, a local mixnet and two nym-clients. Deletes everything afterwards.',
  title: 'nymCHAT on Rookery: two clients use Rookery nodes as their servers.',
  members: storyMembers,
  tell: runNymchatStory,
})
