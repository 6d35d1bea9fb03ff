/** Browser stories that each need a specially configured network, or none. */
import t from 'tap'
import { skip } from '../support/chromium.js'
import { runBrowserStories } from './stage.js'
import { invitationByMember, printedInvitation } from './stories/invitation.js'
import { insecureOrigin, offlineLanguage } from './stories/offline-parts.js'
import { securityPolicies } from './stories/policies.js'
import { pushNotifications } from './stories/push-notifications.js'

t.test('Chromium and special networks', { skip }, (t) =>
  runBrowserStories(t, {
    'shows German from the start, also without the server': offlineLanguage,
    'a page served without https asks for a secure connection': insecureOrigin,
    'the security policies of the page': securityPolicies,
    'a printed invitation link registers a name': printedInvitation,
    'a member invites a friend, whose first chat is with her': invitationByMember,
    'a closed page gets push notifications': pushNotifications,
  }),
)
