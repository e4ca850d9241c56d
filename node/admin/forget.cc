#include "node/admin/forget.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "crdt/base/ksuid.h"
#include "crdt/base/request_id.h"
#include "crdt/document/edit.h"
#include "crdt/repository/keyspace.h"
#include "node/admin/audit.h"
#include "node/admin/caller.h"
#include "node/admin/old_copy.h"
#include "node/state/records.h"
#include "node/state/retention.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/alert/firings.h"
#include "slack/domain/incident/vocabulary/channel_key.h"
#include "slack/features.h"

namespace node {
namespace {

using crdt::WallTime;
using slack::incident::ChannelId;

std::int64_t seconds_of(WallTime time) {
  return std::chrono::floor<std::chrono::seconds>(time.time_since_epoch()).count();
}

crdt::Edit begin_purge_edit(AdminContext& context, const AdminRequest& request,
                            const std::string& key, const crdt::Document& document,
                            std::string author) {
  return {document,
          context.repository.epoch(),
          {crdt::request_id_of({"admin", to_string(request.http.uuid)}), std::move(author)},
          {context.now.wall.time_since_epoch().count()},
          context.repository.previous_version(key)};
}

struct PurgeTarget {
  std::string name;  // "T1/C1", or "T1/C1~2" for one incident.
  std::string key;   // The document key.
  bool explicit_scope = false;
};

// Reads "T1/C1", which may be followed by "~all" or by an incident's number.
std::optional<PurgeTarget> read_purge_target(const std::string& text) {
  const auto is_id = [](std::string_view id) {
    return !id.empty() && std::all_of(id.begin(), id.end(), [](char c) {
      return slack::is_letter(c) || slack::is_digit(c);
    });
  };
  const auto id = ChannelId::from_name(text);
  if (!id) return std::nullopt;
  const ChannelId first = id->numbered(1);
  if (!is_id(first.installation) || !is_id(first.channel)) return std::nullopt;
  const std::string scope = id->channel.substr(first.channel.size());
  if (scope.empty() || scope == "~all")
    return PurgeTarget{first.name(), first.incident_key(), !scope.empty()};
  if (id->number() == 0 || scope != '~' + std::to_string(id->number())) return std::nullopt;
  return PurgeTarget{text, id->numbered(id->number()).incident_key(), true};
}

// How far a cutoff may be ahead of the current time. Covers the skew between clocks.
constexpr std::chrono::minutes kCutoffLeadMax{5};
constexpr const char* kUnsafeCutoff =
    "cannot choose a safe cutoff, because this peer's clock differs from Slack's by more than "
    "five minutes; correct the clock or try another peer";

// Returns the cutoff that purges the document `key`, or nothing if this peer has no data for it.
//
// The cutoff is Slack's current time, so that it also covers writes on unreachable peers. It is one
// second after the newest local data instead if that is later, or if Slack's time is unknown. A
// cutoff cannot be lowered, so kCutoffLeadMax keeps future-dated data from hiding later writes.
crdt::Result<std::optional<WallTime>> purge_cutoff_for(AdminContext& context,
                                                       const slack::PurgeRule& rule,
                                                       const std::string& key) {
  crdt::ReadView& repository = context.repository;
  std::optional<WallTime> newest;
  const auto observe = [&](WallTime made) { newest = std::max(newest.value_or(made), made); };
  const crdt::Bytes prefix = crdt::record_key(kTimelineKind, key + '\0');
  const auto scanned =
      repository.scan_records(prefix, [&](crdt::BytesView name, crdt::BytesView v) {
        if (const auto origin = origin_of(name, v)) observe(origin->made);
        return true;
      });
  if (!scanned) return scanned.error();
  const auto document = repository.document(key);
  if (!document) return document.error();
  if (const auto content = rule.newest(**document)) observe(*content);
  if (!newest) return std::optional<WallTime>();
  const WallTime now = admin_time(context);
  if (std::chrono::abs(now - context.now.wall) > kCutoffLeadMax) return crdt::Error(kUnsafeCutoff);
  const WallTime after_newest = *newest + std::chrono::seconds(1);
  return std::optional(std::min(std::max(after_newest, context.slack_now.value_or(after_newest)),
                                now + kCutoffLeadMax));
}

struct PurgePlan {
  std::optional<crdt::Change> change;  // Absent if the request repeats an earlier purge.
  nlohmann::json response;
  slack::AuditEvent audit{};
};

// An empty document key moves the cutoff of all records.
crdt::Result<crdt::Delta> cutoff_delta(AdminContext& context, const AdminRequest& request,
                                       const std::map<std::string, WallTime>& cutoffs) {
  const std::string key(crdt::kCutoffKey);
  const auto cutoffs_document = context.repository.document(key);
  if (!cutoffs_document) return cutoffs_document.error();
  crdt::Edit edit = begin_purge_edit(context, request, key, **cutoffs_document, request.token.name);
  for (const auto& [document_key, before] : cutoffs) {
    if (document_key.empty()) {
      crdt::advance_cutoff(edit, before);
    } else {
      crdt::advance_document_cutoff(edit, document_key, before);
    }
  }
  return edit.finish();
}

// Returns the cutoff for each of the channel's documents that holds anything. `name` is "T1/C1".
crdt::Result<std::map<std::string, WallTime>> cutoffs_of(AdminContext& context,
                                                         const std::string& name) {
  const std::size_t slash = name.find('/');
  std::map<std::string, WallTime> cutoffs;
  for (const slack::PurgeRule& rule : slack::app_hooks().purge_rules) {
    const auto keys =
        rule.documents(context.repository, name.substr(0, slash), name.substr(slash + 1));
    if (!keys) return keys.error();
    for (const std::string& key : *keys) {
      const auto before = purge_cutoff_for(context, rule, key);
      if (!before) return before.error();
      // A cutoff only grows, even if this peer's time is behind that of the last one.
      if (*before) cutoffs[key] = std::max(**before, context.repository.cutoff().of(key));
    }
  }
  return cutoffs;
}

crdt::Result<PurgePlan> plan_channel_purge(AdminContext& context, const AdminRequest& request,
                                           const std::string& channel_key,
                                           const std::map<std::string, WallTime>& cutoffs) {
  auto delta = cutoff_delta(context, request, cutoffs);
  if (!delta) return delta.error();
  PurgePlan plan;
  plan.change.emplace().deltas.push_back({std::string(crdt::kCutoffKey), std::move(*delta)});
  std::map<std::uint32_t, std::size_t> tasks_by_incident;
  WallTime latest;
  for (const auto& [key, before] : cutoffs) {
    const auto document = context.repository.document(key);
    if (!document) return document.error();
    crdt::Edit edit = begin_purge_edit(context, request, key, **document, "");
    // A merged document's tasks are also in the one that it was merged into.
    std::size_t& count = tasks_by_incident[slack::incident::incident_number_in(key)];
    count = std::max(count, slack::app_hooks().purge_rule(key)->purge(edit, before));
    latest = std::max(latest, before);
    if (!edit.empty()) plan.change->deltas.push_back({key, edit.finish()});
  }
  std::size_t tasks = 0;
  for (const auto& [number, count] : tasks_by_incident) tasks += count;
  plan.response = {{"channel", channel_key}, {"before", seconds_of(latest)}, {"tasks", tasks}};
  plan.audit = {
      "forget.channel", text_in(request.body, "channel"), {{"tasks", std::to_string(tasks)}}};
  return plan;
}

void execute_purge(AdminContext& context, const AdminRequest& request,
                   crdt::Result<PurgePlan> plan) {
  if (!plan) return refuse(context, request, 503, plan.error().message);
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  const auto seq = plan->change
                       ? apply_audited(context, request, *std::move(plan->change), plan->audit)
                       : context.repository.last_touched(std::string(crdt::kCutoffKey));
  if (!seq) return refuse(context, request, 503, seq.error().message);
  context.answer_when_replicated(request, *seq, *concern, std::move(plan->response));
}

// An operator repeats a purge to wait for the peers that it did not reach the first time.
PurgePlan plan_repeated_purge(AdminContext& context, const std::string& key) {
  const WallTime before = context.repository.cutoff().of(key);
  return {std::nullopt, {{"channel", key}, {"before", seconds_of(before)}, {"tasks", 0}}};
}

void serve_before(AdminContext& context, const AdminRequest& request) {
  const auto& argument = request.body["before"];
  constexpr std::uint64_t kSecondsMax = 1ull << 40;
  if (!argument.is_number_unsigned() || argument.get<std::uint64_t>() > kSecondsMax) {
    return refuse(context, request, 400,
                  "\"before\" must be a time in seconds since the Unix epoch");
  }
  const WallTime before(std::chrono::seconds(argument.get<std::int64_t>()));
  if (before <= context.repository.cutoff().before()) {
    return refuse(context, request, 409,
                  "data older than " + date_text(context.repository.cutoff().before()) +
                      " is already purged; nothing was changed");
  }
  if (before > admin_time(context) - kRetentionMin) {
    return refuse(context, request, 400,
                  "the last " + std::to_string(kRetentionMin.count()) +
                      " hours cannot be purged, because Slack may still retry those requests; give "
                      "an earlier time");
  }
  auto delta = cutoff_delta(context, request, {{"", before}});
  if (!delta) return refuse(context, request, 503, delta.error().message);
  PurgePlan plan;
  plan.change.emplace().deltas.push_back({std::string(crdt::kCutoffKey), std::move(*delta)});
  plan.response = {{"before", seconds_of(before)}};
  plan.audit = {"forget.before", slack::timestamp_text(before)};
  execute_purge(context, request, std::move(plan));
}

void serve_channel(AdminContext& context, const AdminRequest& request) {
  const auto& argument = request.body["channel"];
  const auto target =
      argument.is_string() ? read_purge_target(argument.get<std::string>()) : std::nullopt;
  if (!target) {
    return refuse(context, request, 400,
                  "\"channel\" must be a workspace id, a slash and a channel id, as in "
                  "\"T024BE7LD/C061EG9T2\"");
  }
  const auto cutoffs = cutoffs_of(context, target->name);
  if (!cutoffs) return refuse(context, request, 503, cutoffs.error().message);
  const auto is_later = [](const auto& cutoff) {
    return slack::incident::incident_number_in(cutoff.first) > 1;
  };
  if (!target->explicit_scope && std::ranges::any_of(*cutoffs, is_later)) {
    return refuse(context, request, 409,
                  "this channel has had several incidents, so nothing was purged; give " +
                      target->name + "~1 for the first, the id of a later one, or " + target->name +
                      "~all for all of them");
  }
  const auto& purged = context.repository.cutoff().documents();
  if (cutoffs->empty() && purged.contains(target->key)) {
    return execute_purge(context, request, plan_repeated_purge(context, target->key));
  }
  if (cutoffs->empty()) {
    return refuse(context, request, 404,
                  "this peer has no tasks, events or replies for " + argument.get<std::string>() +
                      "; nothing was changed. The workspace and channel ids are in the channel's "
                      "URL in Slack");
  }
  execute_purge(context, request, plan_channel_purge(context, request, target->key, *cutoffs));
}

// Lists show only the start of an id. Refuses the request unless exactly one alert has that start.
std::optional<std::string> alert_to_purge(AdminContext& context, const AdminRequest& request) {
  constexpr std::size_t kIdCharsMin = 8;
  constexpr std::size_t kIdChars = 33;
  const std::string typed = slack::to_lower(slack::trim(slack::string_at(request.body, "alert")));
  const std::size_t missing = kIdChars - std::min(typed.size(), kIdChars);
  const std::string lowest = slack::alerts::record_key(typed + std::string(missing, '0'));
  if (typed.size() < kIdCharsMin || lowest.empty()) {
    refuse(context, request, 400,
           "\"alert\" must be an alert's id or at least its first 8 characters; see `muster alerts "
           "list --state all`");
    return std::nullopt;
  }
  const auto keys =
      context.repository.document_keys(lowest.substr(0, lowest.size() - missing), {}, 2);
  if (keys.size() == 1 && slack::alerts::is_record_key(keys.front())) return keys.front();
  refuse(context, request, keys.empty() ? 404 : 409,
         keys.empty() ? "this peer has no alert " + typed + "; nothing was changed"
                      : "several ids begin with " + typed + "; give the whole id");
  return std::nullopt;
}

// It stores only the cutoff. Each peer that has it then removes the text.
crdt::Result<PurgePlan> plan_alert_purge(AdminContext& context, const AdminRequest& request,
                                         const std::string& key) {
  namespace alerts = slack::alerts;
  const std::string id = alerts::alert_id(key);
  const auto document = context.repository.copy_of(key);
  const auto history = context.repository.copy_of(alerts::history_key(id));
  if (!document || !history) return document ? history.error() : document.error();
  const alerts::AlertRecord record = alerts::read_record(key, *document);
  const WallTime now = context.peer->cluster_time(context.now);
  if (std::chrono::abs(now - admin_time(context)) > kCutoffLeadMax)
    return crdt::Error(kUnsafeCutoff);
  WallTime newest = std::max(now, record.reported());
  std::set<std::string> incidents;
  for (const alerts::Listing& listing : record.listings) incidents.insert(listing.incident);
  for (const alerts::HistoryEvent& event : alerts::read_history(*history)) {
    newest = std::max(newest, event.at);
    incidents.insert(event.heading.home);
  }
  std::erase_if(incidents, [&](const std::string& name) {
    const auto home = slack::incident::Home::from_name(name);
    return !home || home->is_service() ||
           context.repository.cutoff().documents().contains(home->pages_key());
  });
  const WallTime before = std::max(std::min(newest + std::chrono::seconds(1), now + kCutoffLeadMax),
                                   context.repository.cutoff().of(key));
  auto delta = cutoff_delta(context, request, {{key, before}});
  if (!delta) return delta.error();
  PurgePlan plan;
  plan.change.emplace().deltas.push_back({std::string(crdt::kCutoffKey), std::move(*delta)});
  plan.response = {{"alert", id},
                   {"before", seconds_of(before)},
                   {"firing", record.details && record.state() == alerts::AlertState::kFiring},
                   {"incidents", incidents}};
  plan.audit = {"forget.alert", id};
  return plan;
}

}  // namespace

void serve_forget(AdminContext& context, const AdminRequest& request) {
  const auto& body = request.body;
  if (body.count("before") + body.count("channel") + body.count("alert") != 1) {
    return refuse(context, request, 400,
                  "the body must be {\"before\": seconds since the Unix epoch}, {\"channel\": "
                  "\"T1/C1\"} or {\"alert\": its id}");
  }
  if (refuse_with_old_copy(context, request)) return;
  if (const auto why = why_unwritable(context); !why.empty()) {
    return refuse(context, request, 503, why);
  }
  if (body.contains("before")) return serve_before(context, request);
  if (body.contains("channel")) return serve_channel(context, request);
  if (const auto key = alert_to_purge(context, request))
    execute_purge(context, request, plan_alert_purge(context, request, *key));
}

}  // namespace node
