// Every kind of replicated document. A test compares the list with docs/design/storage.md.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "crdt/base/bytes.h"
#include "crdt/repository/retention_cutoff.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack {

// Whether `muster forget` must reach a document, because it can hold text of an incident or an
// alert.
enum class Purge { kLeaves, kReaches };

struct DocumentKind {
  std::string_view prefix;  // The whole key of a single document, unless it ends with a slash.
  std::string_view description;
  Purge purge;

  [[nodiscard]] std::string key(std::string_view name = {}) const {
    return crdt::concat(prefix, name);
  }
  [[nodiscard]] bool has(std::string_view key) const { return key.starts_with(prefix); }
  // REQUIRES has(key).
  [[nodiscard]] std::string_view name_in(std::string_view key) const {
    return key.substr(prefix.size());
  }
  // The prefix of the keys of these documents' timeline records.
  [[nodiscard]] std::string records() const { return kTimelineKind + key(); }
};

namespace documents {

// --- Incidents ---

inline constexpr DocumentKind kIncident{
    "channel/", "An incident's fields, tasks, pages, postmortem and pinned messages",
    Purge::kReaches};
inline constexpr DocumentKind kBoard{"board/", "Which messages in Slack are an incident's board",
                                     Purge::kLeaves};
inline constexpr DocumentKind kNotices{
    "notice/", "Which of an incident's notices Slack has, and who can see its channel",
    Purge::kLeaves};
inline constexpr DocumentKind kChannelLink{"link/", "Which incident a channel has", Purge::kLeaves};
inline constexpr DocumentKind kGrid{"grid/", "The workspaces of an Enterprise Grid organization",
                                    Purge::kLeaves};
inline constexpr DocumentKind kReminded{
    "reminded/", "When a user was reminded of follow-ups, and of each postmortem", Purge::kLeaves};
inline constexpr DocumentKind kPublicIncident{
    "status/", "An incident or a maintenance on the status page", Purge::kLeaves};
inline constexpr DocumentKind kComponentStarts{
    "status/components", "When each component of the status page first appeared", Purge::kLeaves};
inline constexpr DocumentKind kReplay{"replay/", "Requests to rebuild a read model on every peer",
                                      Purge::kLeaves};
inline constexpr DocumentKind kTickets{
    "tickets/tracker", "The state of the tickets' outbox, and the last round of polls",
    Purge::kLeaves};
inline constexpr DocumentKind kWebhook{
    "webhook/", "A webhook's status, and when each type of event was first selected",
    Purge::kLeaves};

// --- Alerts ---

inline constexpr DocumentKind kGroupedAlert{"alert/a/", "The record of a group's alert",
                                            Purge::kReaches};
inline constexpr DocumentKind kKeyedAlert{
    "alert/k/", "The record of the alert under a sender's key", Purge::kReaches};
inline constexpr DocumentKind kAlertHistory{"history/", "An alert's history", Purge::kReaches};
inline constexpr DocumentKind kAlertGroup{"alert/g/", "A group's recent incidents", Purge::kLeaves};
inline constexpr DocumentKind kStormCount{
    "alert/opened", "When alerts last opened incidents, for the limit on storms", Purge::kLeaves};
inline constexpr DocumentKind kHeartbeat{
    "alert/beat/", "The time of a heartbeat's last beat, and the name of the token that sent it",
    Purge::kLeaves};
inline constexpr DocumentKind kServiceStatus{
    "service-status/", "What a service's senders have last delivered", Purge::kReaches};
inline constexpr DocumentKind kServiceKey{
    "service-key/", "The service that has an integration key from another pager", Purge::kLeaves};
inline constexpr DocumentKind kAlertMessages{
    "alert_messages/", "The messages about alerts that can still change in a service's channel",
    Purge::kLeaves};
inline constexpr DocumentKind kMailbox{
    "mailbox/", "Which peer reads a mailbox, and its latest error", Purge::kLeaves};
inline constexpr DocumentKind kMailedNames{
    "mailbox/names", "The names by which recent mail has selected a service", Purge::kLeaves};
inline constexpr DocumentKind kTrouble{
    "trouble/episodes", "Which peers see the cause of each self-alert", Purge::kLeaves};
inline constexpr DocumentKind kDowntime{
    "trouble/downtime", "The latest time during which each peer was not running", Purge::kLeaves};
inline constexpr DocumentKind kSharedTokens{
    "trouble/shared-tokens", "The tokens that two Alertmanagers seem to share", Purge::kLeaves};

// --- Paging ---

inline constexpr DocumentKind kServicePages{
    "pages/", "The pages for a service's alerts without an incident", Purge::kReaches};
inline constexpr DocumentKind kResponder{
    "paging/person/", "A person's own contacts, absences and zone", Purge::kLeaves};
inline constexpr DocumentKind kSchedule{
    "paging/schedule/", "A schedule's overrides, requests for cover and last handoff",
    Purge::kLeaves};
inline constexpr DocumentKind kDuties{
    "paging/duties/", "The duties of which a person has been told, and the latest news about them",
    Purge::kLeaves};
inline constexpr DocumentKind kContactStatus{
    "paging/contact/", "What is known of the messages to each contact, under a hash of its address",
    Purge::kLeaves};
inline constexpr DocumentKind kTurns{
    "paging/turns/", "Whose turn it is in the steps that take turns", Purge::kLeaves};
inline constexpr DocumentKind kWorkload{
    "workload/", "When a person was paged and worked on incidents, in one month", Purge::kLeaves};
inline constexpr DocumentKind kPageOutbox{"paging/outbox/", "A provider's status and pause",
                                          Purge::kLeaves};
inline constexpr DocumentKind kScheduleEnds{
    "paging/ends", "The schedules whose teams have been told that they run out", Purge::kLeaves};
inline constexpr DocumentKind kMaintenance{
    "paging/maintenance", "The maintenance windows, until a week after their end", Purge::kLeaves};
inline constexpr DocumentKind kTeamNews{"paging/news", "Recent changes of which teams are told",
                                        Purge::kLeaves};
inline constexpr DocumentKind kUserGroups{
    "paging/groups", "The state of each Slack user group that follows a schedule", Purge::kLeaves};
inline constexpr DocumentKind kTestAnswers{
    "paging/tests", "Who has acknowledged the test page of a self-test", Purge::kLeaves};
inline constexpr DocumentKind kLinkKeys{"paging/keys", "The key whose links acknowledge pages",
                                        Purge::kLeaves};
inline constexpr DocumentKind kZoneRules{"paging/zones", "Each peer's time zone rules",
                                         Purge::kLeaves};
inline constexpr DocumentKind kSecretMarks{
    "paging/marks", "A 16-bit mark of each peer's settings for each provider", Purge::kLeaves};

// --- People ---

inline constexpr DocumentKind kPerson{
    "person/", "A user's directory entry for each installation that knows them", Purge::kLeaves};
inline constexpr DocumentKind kAccount{"account/", "Which other id belongs to the same person",
                                       Purge::kLeaves};
inline constexpr DocumentKind kMemberLists{
    "directory/lists", "When each workspace's members were last listed", Purge::kLeaves};
inline constexpr DocumentKind kNoticeChoices{
    "notices/", "The kinds of notice that a person has turned off", Purge::kLeaves};
inline constexpr DocumentKind kSignIns{
    "signin/", "Console sessions, their one-time links, and which links in messages have been used",
    Purge::kLeaves};
inline constexpr DocumentKind kPersonas{"persona/", "A user's personas", Purge::kLeaves};
inline constexpr DocumentKind kPicture{"picture/", "A persona's picture", Purge::kLeaves};
inline constexpr DocumentKind kSlackToken{"token/", "An OAuth token, encrypted", Purge::kLeaves};
inline constexpr DocumentKind kFollowReport{
    "follow/personas", "The result of the last poll of the followed file of personas",
    Purge::kLeaves};

// --- The cluster ---

inline constexpr DocumentKind kShared{"config/", "A shared key", Purge::kLeaves};
inline constexpr DocumentKind kProviders{"paging/providers", "The cluster's providers, encrypted",
                                         Purge::kLeaves};
inline constexpr DocumentKind kClusterSettings{
    "cluster/settings", "The cluster's other settings for peers, encrypted", Purge::kLeaves};
inline constexpr DocumentKind kSites{
    "cluster/sites", "Each peer's site and listeners, and what its probes of the addresses found",
    Purge::kLeaves};
inline constexpr DocumentKind kGrants{
    "cluster/admins", "The granted tokens, with their roles and services", Purge::kLeaves};
inline constexpr DocumentKind kPeerStates{
    "cluster/states", "When an operator last drained or activated each peer", Purge::kLeaves};
inline constexpr DocumentKind kCutoffs{crdt::kCutoffKey, "The cutoffs of retention and of purges",
                                       Purge::kLeaves};
inline constexpr DocumentKind kSelftestRuns{
    "selftest/runs", "The progress and the results of self-tests", Purge::kLeaves};

// clang-format off
inline constexpr std::array kAll{
    &kIncident, &kBoard, &kNotices, &kChannelLink, &kGrid, &kReminded, &kPublicIncident,
    &kComponentStarts, &kReplay, &kTickets, &kWebhook, &kGroupedAlert, &kKeyedAlert, &kAlertHistory,
    &kAlertGroup, &kStormCount, &kHeartbeat, &kServiceStatus, &kServiceKey, &kAlertMessages,
    &kMailbox, &kMailedNames, &kTrouble, &kDowntime, &kSharedTokens, &kServicePages, &kResponder,
    &kSchedule, &kDuties, &kContactStatus, &kTurns, &kPageOutbox, &kScheduleEnds, &kMaintenance,
    &kTeamNews, &kUserGroups, &kTestAnswers, &kLinkKeys, &kZoneRules, &kSecretMarks, &kPerson,
    &kAccount, &kMemberLists, &kNoticeChoices, &kSignIns, &kPersonas, &kPicture, &kSlackToken,
    &kFollowReport, &kShared, &kProviders, &kClusterSettings, &kSites, &kGrants, &kPeerStates,
    &kCutoffs, &kSelftestRuns, &kWorkload};
// clang-format on

// Both kinds of alert record have this prefix, as do groups, heartbeats and the storm count.
inline constexpr std::string_view kAlertPrefix = kKeyedAlert.prefix.substr(0, 6);

// The prefixes of the timeline records that features follow.
inline const std::string kActivityRecords = kIncident.records();
inline const std::string kPageReceipts = kPageOutbox.records();
inline const std::string kTicketReceipts = kTickets.records();

// Returns the kind with the longest prefix that `key` has, or nullptr.
[[nodiscard]] inline const DocumentKind* kind_of(std::string_view key) {
  const DocumentKind* found = nullptr;
  for (const DocumentKind* kind : kAll) {
    if (kind->has(key) && (found == nullptr || found->prefix < kind->prefix)) found = kind;
  }
  return found;
}

}  // namespace documents
}  // namespace slack
