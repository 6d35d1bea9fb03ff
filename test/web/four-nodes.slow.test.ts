/** Browser stories that need a federation which survives the loss of a node. */
import t from 'tap'
import { skip } from '../support/chromium.js'
import { runStories } from './stage.js'
import { chat } from './stories/chat.js'
import { dashboard } from './stories/dashboard.js'

t.test('Chromium and four nodes', { skip }, (t) =>
  runStories(
    t,
    { nodes: 4, dashboard: true },
    {
      'the chat page': chat,
      'the dashboard': dashboard,
    },
  ),
)
