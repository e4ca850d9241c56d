#include "slack/domain/incident/model/audience.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/domain/incident/model/pages.h"
#include "slack/domain/incident/model/playbook_runs.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/domain/incident/vocabulary/status_set.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

std::set<std::string> authors_of(const crdt::Document& document) {
  std::set<std::string> authors;
  for (const auto& [name, leaves] : document.groups()) {
    for (const crdt::Leaf& leaf : leaves) authors.insert(leaf.origin.author);
  }
  return authors;
}

bool has_left(const crdt::Document& document, const std::string& user) {
  return document.winner(left_path(user)) != nullptr;
}

// Someone who has left the channel no longer holds what is finished.
std::set<std::string> holders_of(const crdt::Document& document, const Incident& incident) {
  std::set<std::string> holders;
  const auto add = [&](std::string user, bool finished) {
    if (!user.empty() && !(finished && has_left(document, user))) holders.insert(std::move(user));
  };
  add(std::string(incident.lead.value()), incident.resolved());
  for (const auto& [role, user] : incident.roles) add(std::string(user), incident.resolved());
  const TaskList list = read_tasks(document);
  for (const Task& task : list.tasks) {
    if (task.removed && !crdt::injected(crdt::Bug::kRemovedTaskGrantsAccess)) continue;
    const bool finished = task.status.value() == kDone || task.status.value() == kCanceled;
    for (std::string& user : task.assignees()) add(std::move(user), finished);
  }
  return holders;
}

}  // namespace

Privacy privacy_of(const crdt::Document& document, const Incident& incident,
                   const crdt::Document& notices) {
  if (incident.direct || notices.winner(kPrivatePath) != nullptr) return Privacy::kPrivate;
  if (notices.winner(kPublicPath) != nullptr) return Privacy::kPublic;
  const crdt::Leaf* wanted = document.winner(kWantedPath);
  if (wanted == nullptr) return Privacy::kUnknown;
  if (unpack<ChannelRequest>(wanted->value).is_private) return Privacy::kPrivate;
  // The request can outlast Slack's refusal to describe the channel.
  return notices.winner(kLookedUpPath) == nullptr ? Privacy::kPublic : Privacy::kUnknown;
}

bool is_public_home(FeatureContext& context, const Home& home) {
  return home.is_service() || privacy_of(context, home.as_incident()) == Privacy::kPublic;
}

Privacy privacy_of(FeatureContext& context, const ChannelId& id) {
  return privacy_of([&](const std::string& key) { return context.copy_of(key); }, id);
}

Privacy privacy_of(const ReadDocument& read, const ChannelId& id) {
  ChannelId current = id;
  for (int depth = 0; depth < 2; ++depth) {
    const auto document = read(current.incident_key());
    const auto notices = read(current.notice_key());
    if (!document || !notices) break;
    const Incident incident = read_incident(*document, current);
    if (!incident.merged_into) return privacy_of(*document, incident, *notices);
    current = *incident.merged_into;
  }
  return Privacy::kUnknown;
}

std::set<std::string> participants_of(const crdt::Document& document, const Incident& incident) {
  std::set<std::string> people = authors_of(document);
  people.merge(holders_of(document, incident));
  people.erase(std::string(kPagerActor));
  std::erase_if(people, [&](const auto& user) { return user.empty() || has_left(document, user); });
  return people;
}

std::set<std::string> members_of(const crdt::Document& document, const crdt::Document& notices) {
  std::set<std::string> members;
  if (notices.winner(kMembersListedPath) == nullptr) {
    members = authors_of(document);
    std::erase_if(members, [&](const std::string& author) {
      return !PersonId(author).is_slack_user() || document.winner(visitor_path(author)) != nullptr;
    });
  }
  crdt::for_each_below(notices, kMemberPath,
                       [&](const auto&, auto, std::string_view user) { members.emplace(user); });
  std::erase_if(members, [&](const std::string& user) { return has_left(document, user); });
  return members;
}

std::set<std::string> audience_of(const crdt::Document& document, const Incident& incident,
                                  const crdt::Document& notices) {
  std::set<std::string> audience = members_of(document, notices);
  audience.merge(holders_of(document, incident));
  for (const Page& page : read_pages(document)) {
    if (!incident.open() && !page.waiting()) continue;
    for (std::string& user : page.people()) {
      if (!has_left(document, user)) audience.insert(std::move(user));
    }
  }
  for (const std::string& user : read_routine(document).admitted) {
    if (!has_left(document, user)) audience.insert(user);
  }
  const auto request = unpack<ChannelRequest>(read_field(document, kWantedPath).value());
  if (!request.user.empty() && !has_left(document, request.user)) audience.insert(request.user);
  // Neither a token nor a person without Slack can join a channel.
  for (const crdt::Leaf& leaf : document.at(FieldId{FieldKind::kDeclared}.path())) {
    const PersonId author(leaf.origin.author);
    if ((author.is_token() && !is_alert_source(leaf.origin.author)) ||
        (author.is_person() && !author.is_slack_user())) {
      audience.insert(leaf.origin.author);
    }
  }
  return audience;
}

bool is_open_to(const Tenant& viewer, Privacy privacy, std::string_view home,
                const AppSettings& settings) {
  if (privacy != Privacy::kPublic) return false;
  // Either workspace can be unknown while Slack is down.
  if (home == kDefaultWorkspace || viewer.team.empty()) return serves_one_workspace(settings);
  return home == viewer.team || home == viewer.enterprise;
}

bool is_visible_to(const Caller& caller, Privacy privacy, std::string_view home,
                   std::string_view audience, const AppSettings& settings) {
  if (caller.role == Role::kOperator) return true;
  if (permits(Access::kScribe, caller.role) && has_name(audience, caller.actor())) return true;
  if (caller.guest) return false;
  if (caller.user.empty()) return privacy == Privacy::kPublic;
  return is_open_to({caller.team, caller.enterprise}, privacy, home, settings);
}

bool is_shut_out(const crdt::Document& document, const Incident& incident,
                 const crdt::Document& notices, const std::string& user) {
  const bool known = notices.winner(kMembersListedPath) != nullptr || has_left(document, user) ||
                     document.winner(visitor_path(user)) != nullptr;
  return known && privacy_of(document, incident, notices) != Privacy::kPublic &&
         !audience_of(document, incident, notices).contains(user);
}

std::string join_names(const std::set<std::string>& names) {
  std::string joined;
  for (const std::string& name : names) {
    // A stored assignee can be a name as it was typed.
    if (!name.contains(' ')) joined.append(name).append(" ");
  }
  return joined;
}

std::set<std::string> split_names(std::string_view joined) {
  std::set<std::string> names;
  while (!joined.empty()) {
    const std::string_view one = joined.substr(0, joined.find(' '));
    names.emplace(one);
    joined.remove_prefix(std::min(one.size() + 1, joined.size()));
  }
  return names;
}

bool has_name(std::string_view joined, std::string_view name) {
  while (!joined.empty()) {
    const std::string_view one = joined.substr(0, joined.find(' '));
    if (one == name) return true;
    joined.remove_prefix(std::min(one.size() + 1, joined.size()));
  }
  return false;
}

}  // namespace slack::incident
