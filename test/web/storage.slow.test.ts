/** Browser stories about the data that a page stores, and how a user recovers it. */
import t from 'tap'
import { skip } from '../support/chromium.js'
import { runStories } from './stage.js'
import { albumsAndVideos } from './stories/albums-and-videos.js'
import { joinSuccessor } from './stories/federation-recovery.js'
import { files } from './stories/files.js'
import { historyTransfer } from './stories/history-transfer.js'
import { interruptedRecovery } from './stories/interrupted.js'
import { lockedProfile } from './stories/lock.js'
import { paperKey } from './stories/paper-key.js'
import { recoveryPhrase } from './stories/recovery-phrase.js'
import { unsentTexts } from './stories/unsent-messages.js'

t.test('storage and recovery in Chromium', { skip }, (t) =>
  runStories(
    t,
    { nodes: 1 },
    {
      'a new browser gets the chats of the other one': historyTransfer,
      'a recovery phrase restores a name': recoveryPhrase,
      'a key is kept on paper only': paperKey,
      'a browser has the key of a name, but is not its device': interruptedRecovery,
      'a copied profile cannot open locked storage': lockedProfile,
      'messages survive before they are saved': unsentTexts,
      'pictures and other files': files,
      'albums and videos': albumsAndVideos,
      // This story must be the last, because it makes the stage's invite obsolete.
      'a newcomer decides about a successor of the federation': joinSuccessor,
    },
  ),
)
