/** Browser stories about the features of chats and groups. */
import t from 'tap'
import { skip } from '../support/chromium.js'
import { runStories } from './stage.js'
import { abuseReports, reportRecipient } from './stories/abuse-reports.js'
import { chatList } from './stories/chat-list.js'
import { firstMinutes } from './stories/first-minutes.js'
import { groupAdmins } from './stories/group-admins.js'
import { groupLinks } from './stories/group-links.js'
import { longChat } from './stories/long-chat.js'
import { messageActions } from './stories/message-actions.js'
import { polls } from './stories/polls.js'
import { profiles } from './stories/profiles.js'
import { selectAndFormat } from './stories/select-and-format.js'
import { voiceMessages } from './stories/voice.js'
import { voteCount } from './stories/vote-count.js'

// The nodes of the stage inherit this.
process.env.ROOKERY_NODE_REPORTS_TO = reportRecipient

t.test('conversations in Chromium', { skip }, (t) =>
  runStories(
    t,
    { nodes: 1 },
    {
      'the first minutes of a new user': firstMinutes,
      'the list of chats': chatList,
      'reactions, replies, edits and deletions': messageActions,
      'formatting, mentions, and selecting, forwarding and deleting': selectAndFormat,
      'display names and pictures': profiles,
      'voice messages': voiceMessages,
      'a long chat': longChat,
      'people join a group by its link': groupLinks,
      'admins manage a group': groupAdmins,
      'a user reports abuse': abuseReports,
      'people vote on the page': polls,
      // This story must be the last, because it moves the node's clock forward.
      'everybody can count a vote on the page': voteCount,
    },
  ),
)
