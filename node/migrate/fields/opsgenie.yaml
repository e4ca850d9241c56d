"*":
  converted: data id name type username enabled order ownerTeam
  irrelevant: took requestId paging totalCount expandable links description _parent _readOnly
/v2/users*:
  converted: >-
    blocked fullName timeZone method to status actionType steps contact sendAfter timeAmount timeUnit
    repeat loopAfter
  whole: criteria timeRestriction
  irrelevant: >-
    verified role locale userAddress createdAt tags details skypeUsername applyOrder disabledReason
    notificationTime schedules
/v2/teams*:
  converted: >-
    members user role isDefault notify timezone criteria conditions field key not operation
    expectedValue timeRestriction restriction restrictions startDay startHour startMin endDay endHour
    endMin
  irrelevant: teamId
/v2/schedules*:
  converted: >-
    timezone rotations startDate endDate length participants user timeRestriction restriction
    restrictions startDay startHour startMin endDay endHour endMin
  whole: finalTimeline
  irrelevant: alias baseTimeline overrideTimeline forwardingTimeline
/v2/forwarding-rules:
  converted: fromUser toUser startDate endDate
  irrelevant: alias
/v2/escalations:
  converted: >-
    rules condition notifyType recipient delay timeAmount timeUnit repeat waitInterval count
    resetRecipientStates closeAlertAfterAll
/v2/integrations*:
  converted: >-
    teamId apiKey suppressNotifications create message alias source entity priority customPriority
    tags ignoreTagsFromPayload ignoreExtraPropertiesFromPayload emailUsername emailAddress note
  whole: ignore filter extraProperties addNote acknowledge close
  irrelevant: >-
    allowConfigurationAccess allowDeleteAccess allowReadAccess allowWriteAccess isGlobal isAdvanced
    version assignedTeam user appendAttachments alertActions ignoreAlertActionsFromPayload
    ignoreRespondersFromPayload ignoreRecipientsFromPayload ignoreTeamsFromPayload
/v2/policies/*:
  whole: data
/v1/maintenance:
  whole: data
/v2/heartbeats:
  converted: heartbeats interval intervalUnit alertMessage alertPriority alertTags
  irrelevant: expired lastPingTime
/v2/alerts*:
  whole: data
