#include "simulation/incident/notice_tally.h"

#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>
#include <sstream>

#include "simulation/check/boards.h"
#include "simulation/plan/incidents.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/workspace/chat/notify/notice_phrases.h"

namespace simulation {
namespace {

using NoticeCounts = std::map<NoticeKey, std::size_t>;

bool is_announced_in_channel(std::string_view event) {
  if (event == "incident.declared_elsewhere" || event.ends_with("_corrected")) return false;
  return event.starts_with("incident.") || event.starts_with("update.") ||
         event == "task.finished" || event == "task.reopened" || event == "playbook.applied" ||
         event == "postmortem.state_changed";
}

NoticeCounts notices_for(const slack::incident::Activity& activity, const std::string& channel) {
  NoticeCounts counts;
  for (const slack::incident::Event& event : activity.events) {
    const std::string_view name = name_of(event.type);
    if (is_announced_in_channel(name)) {
      counts[{NoticeKind::kChange, channel, channel, activity.actor}] = 1;
    }
    const bool is_role = name == "incident.lead_changed" || name == "incident.role_changed";
    const std::string appointee = name == "task.assigned" ? event.subject
                                  : is_role               ? event.after
                                                          : "";
    if (!appointee.empty() && appointee != activity.actor) {
      ++counts[{NoticeKind::kAppointment, appointee, channel, activity.actor}];
    }
    if (!event.displaced.empty() && event.field()) {
      ++counts[{NoticeKind::kReplacement, event.displaced, channel}];
    }
  }
  return counts;
}

// A request that several peers handled is reported with the events of any one of them.
void expect_activities(const StoredIncident& incident, std::map<NoticeKey, NoticeCount>& tally) {
  std::map<crdt::RequestId, std::vector<NoticeCounts>> requests;
  for (const slack::incident::Activity& activity : incident.handlings) {
    requests[activity.request].push_back(notices_for(activity, incident.channel));
  }
  for (auto& [request, handlings] : requests) {
    std::set<NoticeKey> keys;
    for (const NoticeCounts& counts : handlings) {
      for (const auto& [key, count] : counts) keys.insert(key);
    }
    for (const NoticeKey& key : keys) {
      std::vector<std::size_t> counts;
      for (NoticeCounts& handling : handlings) counts.push_back(handling[key]);
      tally[key].least += std::ranges::min(counts);
      tally[key].most += std::ranges::max(counts);
    }
  }
}

std::string first_mention_in(const std::string& line) {
  const std::size_t at = line.find("<@");
  return at == std::string::npos ? "" : line.substr(at + 2, line.find('>', at) - at - 2);
}

void count_direct_messages(const IncidentEvidence& evidence, const std::string& user,
                           const std::string& channel, std::map<NoticeKey, NoticeCount>& tally) {
  const std::string where = std::string(slack::chat::kPlacePhrase) + "<#" + channel + '>';
  for (const ShownLine& line : lines_shown(evidence, user, "notice-")) {
    if (!has_text(line.text, where)) continue;
    if (has_text(line.text, slack::chat::kTaskAssignedPhrase) ||
        has_text(line.text, slack::chat::kRoleGivenPhrase)) {
      ++tally[{NoticeKind::kAppointment, user, channel, first_mention_in(line.text)}].seen;
    } else if (has_text(line.text, slack::chat::kValueReplacedPhrase)) {
      ++tally[{NoticeKind::kReplacement, user, channel}].seen;
    } else if (has_text(line.text, slack::chat::kValueInConflictPhrase)) {
      ++tally[{NoticeKind::kConflict, user, channel}].seen;
    }
  }
  // The store has no trace of conflicts that were settled.
  tally[{NoticeKind::kConflict, user, channel}].most = std::numeric_limits<std::size_t>::max();
}

// The author of a section's latest version is asked to combine the versions.
void tally_section_conflicts(const IncidentEvidence& evidence, const StoredIncident& incident,
                             std::map<NoticeKey, NoticeCount>& tally) {
  for (const std::string_view section : slack::incident::sections_in_conflict(incident.document)) {
    const auto versions = slack::incident::section_versions(incident.document, section);
    const std::string& author = versions.back()->origin.author;
    const std::string link = '/' + incident.id().name() + "/postmortem|";
    const std::string what = slack::chat::kSectionEditedPhrase + std::string(section);
    const bool asked =
        std::ranges::any_of(lines_shown(evidence, author, "notice-"), [&](const ShownLine& line) {
          return has_text(line.text, what) && has_text(line.text, link);
        });
    NoticeCount& count = tally[{NoticeKind::kSection, author, incident.channel}];
    count.most = ++count.least;
    count.seen += asked ? 1 : 0;
  }
}

}  // namespace

std::map<NoticeKey, NoticeCount> tally_notices(const IncidentEvidence& evidence,
                                               const Series& series) {
  const std::string& channel = series.front()->channel;
  std::map<NoticeKey, NoticeCount> tally;
  for (const StoredIncident* incident : series) {
    expect_activities(*incident, tally);
    tally_section_conflicts(evidence, *incident, tally);
    for (const auto& conflict : slack::incident::find_conflicts(incident->document)) {
      for (const crdt::Leaf* rival : conflict.field.rivals) {
        ++tally[{NoticeKind::kConflict, rival->origin.author, channel}].least;
      }
    }
  }
  for (const ShownLine& line : lines_shown(evidence, channel, "notice-")) {
    const std::string actor = first_mention_in(line.text);
    if (!actor.empty()) ++tally[{NoticeKind::kChange, channel, channel, actor}].seen;
  }
  for (std::uint64_t i = 0; i < kResponders; ++i) {
    count_direct_messages(evidence, responder(i), channel, tally);
  }
  return tally;
}

std::vector<ShownLine> lines_shown(const IncidentEvidence& evidence, const std::string& to,
                                   std::string_view kind) {
  std::vector<ShownLine> lines;
  const auto messages = evidence.messages.find(to);
  if (messages == evidence.messages.end()) return lines;
  for (const slack::fake::ChannelMessage& message : messages->second) {
    if (!post_id(message.metadata).starts_with(kind)) continue;
    for (const nlohmann::json& block : nlohmann::json::parse(message.blocks)) {
      std::istringstream text(slack::string_at(slack::child(block, "text"), "text"));
      for (std::string line; std::getline(text, line);) lines.push_back({line, message.ts});
    }
  }
  return lines;
}

}  // namespace simulation
