/** The methods for a group's roles, picture, join link and join requests. */

import { groupEntries, memberRights } from '../../library/helpers.js'
import { conversationToJson, joinRequestData } from '../answers/message-data.js'
import { defineMethod } from './define-method.js'
import {
  enumParameter,
  listParameter,
  optionalParameter,
  text,
  texts,
  timeoutMs,
  yesOrNo,
} from './parameters.js'
import { readSmallPicture } from './profiles.js'

export const entryChoices = [...groupEntries, 'nobody'] as const
const group = text
const names = optionalParameter(texts)
const rights = optionalParameter(listParameter(enumParameter(memberRights)))

export const groupRoleRequests = {
  'groups.changeRoles': defineMethod(
    { group, promote: names, demote: names, allow: rights, restrict: rights, timeoutMs },
    async ({ group, promote, demote, allow, restrict, ...options }, { rookery }) => {
      const change = { promote, demote, allow, restrict }
      return conversationToJson(await rookery.groups.changeRoles(group, change, options))
    },
  ),
}

export const groupPictureRequests = {
  'groups.picture': defineMethod({ group }, async ({ group }, { rookery }) => ({
    picture: Buffer.from((await rookery.groups.picture(group)) ?? []).toString('base64'),
  })),
  'groups.setPicture': defineMethod(
    { group, picture: text },
    async ({ group, picture }, { rookery }) =>
      conversationToJson(await rookery.groups.setPicture(group, await readSmallPicture(picture))),
  ),
}

export const groupLinkRequests = {
  'groups.link': defineMethod({ group }, async ({ group }, { rookery }) => ({
    link: await rookery.groups.link(group),
  })),
  'groups.changeLink': defineMethod(
    {
      group,
      entry: optionalParameter(enumParameter(entryChoices)),
      isNew: optionalParameter(yesOrNo),
    },
    async ({ group, entry, isNew }, { rookery }) => ({
      link: await rookery.groups.changeLink(group, {
        ...(entry && { entry }),
        ...(isNew !== undefined && { isNew }),
      }),
    }),
  ),
  'groups.join': defineMethod({ link: text }, async ({ link }, { rookery }) => {
    const joined = await rookery.groups.join(link)
    return {
      group: joined.group && conversationToJson(joined.group),
      joining: joined.joining && joinRequestData(joined.joining),
    }
  }),
  'groups.forgetJoining': defineMethod({ key: text }, async ({ key }, { rookery }) => {
    await rookery.groups.forgetJoining(key)
    return {}
  }),
  'groups.letIn': defineMethod({ group, name: text, timeoutMs }, async (params, { rookery }) => {
    const { group, name, ...options } = params
    return conversationToJson(await rookery.groups.letIn(group, name, options))
  }),
  'groups.turnAway': defineMethod({ group, name: text }, async ({ group, name }, { rookery }) => {
    await rookery.groups.turnAway(group, name)
    return {}
  }),
}
