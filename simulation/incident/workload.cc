#include "simulation/incident/workload.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>

#include "crdt/types/idempotency.h"
#include "simulation/check/boards.h"
#include "simulation/check/reply_recorder.h"
#include "simulation/incident/notice_tally.h"
#include "simulation/incident/slack_requests.h"
#include "simulation/plan/commands.h"
#include "simulation/plan/incidents.h"
#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/model/notice_record.h"
#include "slack/domain/people/people.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"
#include "slack/workspace/chat/front/new_channel.h"

namespace simulation {
namespace {

// The peers are linked after a second. The second attempt covers a fault during the first.
constexpr Duration kConfiguredAt[] = {1s, 45s};
constexpr Duration kRetryPauseMax = 1min;   // Shorter than Slack's last pause, to end runs sooner.
constexpr std::uint64_t kPrivateEvery = 3;  // The second channel is private, and every third after.

const std::map<std::string, std::string>& incident_config() {
  static const std::map<std::string, std::string> kConfig{
      {"incident/settings", R"({"announcements":"CANNOUNCE","reminders":{"no_lead_minutes":1,)"
                            R"("overdue_update_minutes":1,"stale_task_minutes":1}})"},
      {"incident/playbooks/major",
       R"({"severities":["1"],"tasks":["page the team",{"text":"call","assignees":["UI1"]}]})"},
      {"incident/playbooks/rollback", R"({"tasks":["find the release","revert it"]})"}};
  return kConfig;
}

bool is_held_elsewhere(const std::string& key, const DocumentView& document,
                       const std::vector<Outline>& others) {
  return std::ranges::all_of(document.version.entries(), [&](const auto& entry) {
    const auto& [replica, counter] = entry;
    const crdt::Dot last{replica, counter};
    return std::ranges::any_of(others, [&](const Outline& other) {
      const auto version = other.versions.find(key);
      return version != other.versions.end() && version->second.covers(last);
    });
  });
}

}  // namespace

IncidentWorkload::IncidentWorkload(const Plan& plan, Cluster& cluster, Scheduler& scheduler,
                                   std::function<bool()> fault_free, OnSent on_sent)
    : plan_(plan),
      cluster_(cluster),
      scheduler_(scheduler),
      fault_free_(std::move(fault_free)),
      on_sent_(std::move(on_sent)),
      slack_(cluster.api().slack()) {}

void IncidentWorkload::schedule() {
  if (!enabled()) return;
  for (std::uint64_t i = 0; i < kResponders; ++i) {
    slack_.users().add({.id = responder(i),
                        .real_name = "Responder " + std::to_string(i + 1),
                        .time_zone = "Etc/GMT+" + std::to_string(i + 1)});
  }
  observed_.handwritten = std::ranges::any_of(plan_.incidents, is_handwritten);
  observed_.far_clocks = plan_.options.faults.contains(FaultKind::kFarClock);
  for (std::uint64_t i = 0; i < plan_.options.incidents; ++i) {
    const std::string channel = incident_channel(i);
    channels_.insert(channel);
    keys_.insert(slack::fake::SlackWorkspace::document_key(channel));
    if (i % kPrivateEvery != 1) continue;
    slack_.directory().at(channel).is_private = true;
    observed_.private_channels.insert(channel);
  }
  cluster_.api().observe([this](const ExecutedCall& executed) { note_result(executed); });
  cluster_.api().observe_sending([this](NodeIndex from, const node::ApiCall& call, bool refused) {
    note_call(from, call, refused);
  });
  for (const Time at : kConfiguredAt)
    scheduler_.at(at, [this] { configure(cluster_.placement().route(0)); });
  for (const Command& step : plan_.incidents) {
    scheduler_.at(step.at, [this, &step] { perform(step); });
  }
}

void IncidentWorkload::configure(NodeIndex node) {
  for (const auto& [key, value] : incident_config()) {
    const auto stored =
        stored_document(cluster_.machine(node).store(), slack::documents::kShared.key(key));
    if (stored && !stored->empty()) continue;
    node::HttpRequest request;
    request.method = "PUT";
    request.target = "/config/" + key;
    request.listener = node::Listener::kAdmin;
    request.authorization = std::string("Bearer ") + kOperatorToken;
    request.content_type = "application/json";
    request.body = R"({"value":)" + value + '}';
    cluster_.machine(node).process().request(std::move(request), [](const auto&) {});
  }
}

void IncidentWorkload::perform(const Command& step) {
  if (!channels_.contains(step.channel)) return;
  std::string body = act(step);
  if (body.empty()) return;
  const crdt::RequestId id = request_id_in(body);
  const Parcel parcel{&step, id, signer_.sign_body(std::move(body), now())};
  observed_.requests.emplace(id, SentRequest{step});
  if (has_text(step.text, "declare ") || is_handwritten(step)) {
    keys_.insert(slack::incident::ChannelId::placeholder(slack_.setup().team, id).incident_key());
  }
  open_ += 1 + step.duplicates.size();
  deliver(parcel, step.attempts.front(), 0);
  for (const Delivery& again : step.duplicates) {
    scheduler_.after(again.after, [this, parcel, &again] { deliver(parcel, again, std::nullopt); });
  }
}

std::string IncidentWorkload::act(const Command& step) {
  const std::size_t space = std::min(step.text.find(' '), step.text.size());
  const std::string how = step.text.substr(0, space);
  const std::string rest =
      with_line_breaks(step.text.substr(std::min(space + 1, step.text.size())));
  if (how == "/ir") return slack_.client().command(now(), step.user, "/ir " + rest, step.channel);
  if (how == "@app") {
    const std::string text = std::string("<@") + slack::fake::kBotUserId + "> " + rest;
    slack_.people().say(now(), step.channel, step.user, text);
    return take_event("app_mention");
  }
  if (how == "pin" || how == "unpin") {
    std::string& ts = samples_[{step.channel, rest}];
    if (ts.empty()) ts = slack_.people().say(now(), step.channel, step.user, "message " + rest);
    how == "pin" ? slack_.people().pin(now(), step.channel, step.user, ts)
                 : slack_.people().unpin(now(), step.channel, step.user, ts);
    return take_event(how == "pin" ? "pin_added" : "pin_removed");
  }
  const auto body = how == "press"
                        ? slack_.client().press_in_channel(now(), step.user, rest, step.channel)
                        : slack_.client().press_in_dm(now(), step.user, rest);
  return body ? *body : "";
}

std::string IncidentWorkload::take_event(std::string_view type) {
  const std::vector<slack::fake::OutgoingEvent> events = slack_.events().take();
  const auto found = std::ranges::find(events, type, &slack::fake::OutgoingEvent::type);
  return found == events.end() ? "" : found->body;
}

void IncidentWorkload::deliver(const Parcel& parcel, const Delivery& delivery,
                               std::optional<std::size_t> attempt) {
  const slack::fake::SignedRequest sent =
      delivery.signed_again ? signer_.sign_body(parcel.first.body, now()) : parcel.first;
  const NodeIndex node = cluster_.placement().route(delivery.node);
  note_delivery(parcel.id, node);
  record_delivery(diagram_, *parcel.step, parcel.step->text, node);
  on_sent_(parcel.id, std::stoll(sent.timestamp));
  const auto finish = [this, parcel, attempt, node, over = std::make_shared<bool>()](
                          const std::optional<node::HttpReply>& reply) {
    if (std::exchange(*over, true)) return;
    if (reply && attempt) record_reply(diagram_, *parcel.step, scheduler_.now(), node, *reply);
    const bool accepted = reply && accept(parcel, *reply);
    if (accepted && observed_.handwritten) note_stored(parcel.id, node);
    if (accepted || !attempt || *attempt + 1 == parcel.step->attempts.size()) {
      --open_;
      return;
    }
    const std::size_t next = *attempt + 1;
    scheduler_.after(std::min<Duration>(slack::fake::pause_before(next), kRetryPauseMax),
                     [this, parcel, next] { deliver(parcel, parcel.step->attempts[next], next); });
  };
  scheduler_.after(slack::fake::kAnswerMax, [finish] { finish(std::nullopt); });
  cluster_.machine(node).process().request(http_request_of(sent), finish);
}

void IncidentWorkload::note_delivery(const crdt::RequestId& id, NodeIndex node) {
  SentRequest& request = observed_.requests.at(id);
  ++request.deliveries;
  const bool new_channel = has_text(request.step.text, "declare --");
  const auto own = slack::incident::ChannelId::placeholder(slack_.setup().team, id);
  decltype(request.predecessors) applied;
  for (const std::string& key : keys_) {
    const auto document = cluster_.machine(node).running()
                              ? stored_document(cluster_.machine(node).store(), key)
                              : std::nullopt;
    if (!document || document->empty()) continue;
    const auto incident = slack::incident::ChannelId::from_key(key).value();
    keys_.insert(incident.numbered(incident.number() + 1).incident_key());
    if (crdt::is_handled(*document, id) && (!new_channel || key == own.incident_key())) return;
    for (const auto& [other, sent] : observed_.requests) {
      if (crdt::is_handled(*document, other)) applied.emplace(other, key);
    }
  }
  if (request.fresh_deliveries++ == 0) request.predecessors = applied;
  std::erase_if(request.predecessors, [&](const auto& other) { return !applied.contains(other); });
}

bool IncidentWorkload::accept(const Parcel& parcel, const node::HttpReply& reply) {
  const auto answer = slack::fake::SlackWorkspace::classify_reply(reply.status, reply.body);
  if (answer == slack::fake::ReplyKind::kRefused) return false;
  const Command& step = *parcel.step;
  // The response to an event has no body, but adding a task always changes something.
  if (answer == slack::fake::ReplyKind::kChanged ||
      (step.text.starts_with("@app add ") && !is_handwritten(step)) ||
      has_text(reply.body, slack::chat::kDeclaredElsewherePhrase)) {
    observed_.requests.at(parcel.id).acknowledged = true;
  }
  if (step.text.starts_with("/ir ")) {
    static_cast<void>(slack_.responses().show_reply(now(), step.user, step.channel, reply.body));
  }
  return true;
}

void IncidentWorkload::note_stored(const crdt::RequestId& id, NodeIndex node) {
  if (!cluster_.machine(node).running()) return;
  try {
    for (const std::string& key : keys_) {
      for (const auto& activity : stored_incident(cluster_.machine(node).store(), key).handlings) {
        if (activity.request == id) observed_.requests.at(id).acknowledged = true;
      }
    }
  } catch (const std::runtime_error&) {
    return;  // A fault has made the store unreadable, so only the reply counts.
  }
}

std::uint64_t IncidentWorkload::acknowledged() const {
  return static_cast<std::uint64_t>(std::ranges::count_if(
      observed_.requests, [](const auto& request) { return request.second.acknowledged; }));
}

void IncidentWorkload::note_call(NodeIndex from, const node::ApiCall& call, bool refused) {
  if (!refused && call.method != "chat.postMessage") return;
  const nlohmann::json arguments = slack::parse_json(call.body).value_or(nullptr);
  std::string to = slack::string_at(arguments, "channel");
  if (call.method == "conversations.open") to = slack::string_at(arguments, "users");
  if (to.starts_with("DU")) to.erase(0, 1);
  if (refused)
    return observed_.refusals.push_back({std::string(call.method), to, scheduler_.now()});
  NoticePost post{post_id(slack::child(arguments, "metadata").dump()), to, scheduler_.now(),
                  fault_free_()};
  if (!has_text(post.id, "-") || !(channels_.contains(to) || to.starts_with("UI"))) return;
  for (const std::string& key : keys_) {
    const auto document = stored_document(cluster_.machine(from).store(), notice_key_of(key));
    const crdt::Leaf* intent = document ? document->winner("intent/" + post.id) : nullptr;
    if (intent == nullptr) continue;
    post.document = key;
    post.notices = slack::incident::read_notice_record(*document).intents.at(post.id).notice_ids();
    post.intent = intent->dot;
    post.known = document->version();
    if (const auto incident = stored_document(cluster_.machine(from).store(), key))
      post.incident_known = incident->version();
    break;
  }
  observed_.posts.push_back(std::move(post));
}

void IncidentWorkload::note_result(const ExecutedCall& executed) {
  if (executed.call.method != "conversations.create") return;
  const nlohmann::json response = nlohmann::json::parse(executed.response);
  const nlohmann::json& channel = slack::child(response, "channel");
  const std::string id = slack::string_at(channel, "id");
  if (id.empty()) return;
  observed_.created.push_back({id, slack::string_at(channel, "name")});
  slack_.directory().at(id).has_everyone = true;  // Only members can type in a channel.
  if (slack::true_at(channel, "is_private")) observed_.private_channels.insert(id);
  channels_.insert(id);
  keys_.insert(slack::fake::SlackWorkspace::document_key(id));
}

void IncidentWorkload::lost(const StoreView& view, const std::vector<Outline>& others) {
  if (!enabled()) return;
  for (const auto& [key, document] : view.documents) {
    if (is_of_incident_workload(key) && !is_held_elsewhere(key, document, others)) {
      observed_.lost_documents.insert(key);
    }
  }
  for (const auto& [key, value] : view.timeline) {
    const auto activity = slack::incident::decode_activity(value);
    const auto holds = [&at = key](const Outline& other) { return other.activities.contains(at); };
    if (!activity || std::ranges::any_of(others, holds)) continue;
    observed_.lost_documents.emplace(slack::timeline_document(key));
    observed_.lost_requests.insert(activity->request);
  }
}

IncidentEvidence IncidentWorkload::evidence(NodeIndex node) {
  IncidentEvidence evidence = observed_;
  for (const std::string& key : keys_) {
    evidence.incidents.push_back(stored_incident(cluster_.machine(node).store(), key));
  }
  for (const std::string& channel : channels_)
    evidence.messages[channel] = slack_.messages(channel);
  evidence.messages[std::string(kAnnouncementsChannel)] = slack_.messages(kAnnouncementsChannel);
  for (std::uint64_t i = 0; i < kResponders; ++i) {
    evidence.messages[responder(i)] = slack_.direct_messages(responder(i));
    const slack::fake::SlackUser& user = slack_.users().at(responder(i));
    const std::string key = slack::documents::kPerson.key(user.id);
    if (auto document = stored_document(cluster_.machine(node).store(), key)) {
      evidence.people[user.id] = {user.real_name, user.time_zone, *std::move(document)};
    }
  }
  return evidence;
}

}  // namespace simulation
