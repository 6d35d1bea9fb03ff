/** Browser stories about what a page stores, and how a user gets it back. */
import t from 'tap'
import { skip } from '../support/chromium.js'
import { runStories } from './stage.js'
import { historyTransfer } from './stories/bring-messages.js'
import { files } from './stories/files.js'
import { interruptedRecovery } from './stories/interrupted.js'
import { lockedProfile } from './stories/lock.js'
import { recoveryPhrase } from './stories/paper.js'
import { unsentTexts } from './stories/unsent-texts.js'

t.test('storage and recovery in Chromium', { skip }, (t) =>
  runStories(
    t,
    { nodes: 1 },
    {
      'a new browser gets the chats of the other one': historyTransfer,
      'a name on paper': recoveryPhrase,
      'a browser has the key of a name, but is not its device': interruptedRecovery,
      'a copy of the profile of a locked home': lockedProfile,
      'messages that are sent and not saved yet': unsentTexts,
      'pictures and other files': files,
    },
  ),
)
