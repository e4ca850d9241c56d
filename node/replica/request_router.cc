#include "node/replica/request_router.h"

#include <utility>

#include "crdt/base/check.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/repository/keyspace.h"
#include "crdt/types/idempotency.h"
#include "node/state/records.h"
#include "slack/base/markup/reply_phrases.h"
#include "slack/workspace/outbound/reply.h"

namespace node {
namespace {

constexpr std::size_t kDeferredMax = 256;  // More button presses than arrive in a second.
// Replication takes milliseconds, and Slack gives up after three seconds.
constexpr std::chrono::seconds kDeferFor{1};

constexpr const char* kCorruptText =
    "This peer's copy of the channel is damaged, so nothing was changed. It is being fetched from "
    "the other peers: please try again in a moment.";
constexpr const char* kFullText =
    "Muster keeps as much of this channel as it can, so nothing was changed. Please go on in "
    "another channel.";
constexpr const char* kNotAllowedText =
    "This workspace may not use this Muster cluster. Its operator can add it to slack.workspaces.";

bool is_from_allowed_workspace(const slack::Request& request, const slack::AppSettings& app) {
  if (app.workspaces.empty()) return true;
  if (const auto* command = slack::command_in(request))
    return app.lists(command->team_id, command->enterprise_id);
  const auto* event = std::get_if<slack::EventCallback>(&request);
  return event == nullptr || app.lists(event->team_id, event->enterprise_id);
}

HttpReply empty_reply(const Delivery& delivery) { return {delivery.exchange, 200, "text/plain"}; }

template <class Kind>
bool delivers(const Delivery& delivery) {
  return std::holds_alternative<Kind>(delivery.request);
}

}  // namespace

void RequestRouter::serve(const crdt::Now& now, Delivery delivery) {
  if (delivers<slack::ButtonPress>(delivery)) ++core_.counters.slack_presses;
  const bool is_command = slack::command_in(delivery.request) != nullptr;
  ++(is_command ? core_.counters.slack_commands : core_.counters.slack_events);
  if (!is_from_allowed_workspace(delivery.request, core_.config.app)) {
    const bool typed = delivers<slack::SlashCommand>(delivery);
    return send(typed ? respond(delivery, slack::plain_message(kNotAllowedText))
                      : empty_reply(delivery));
  }
  if (dispatch(now, delivery, deferred_.size() < kDeferredMax)) return;
  deferred_.push_back({std::move(delivery), now.steady + kDeferFor});
}

void RequestRouter::retry_deferred(const crdt::Now& now) {
  std::erase_if(deferred_, [&](const Deferred& deferred) {
    return dispatch(now, deferred.delivery, now.steady < deferred.until);
  });
}

void RequestRouter::cancel(ExchangeId exchange) {
  std::erase_if(deferred_, [&](const Deferred& one) { return one.delivery.exchange == exchange; });
}

std::optional<crdt::Instant> RequestRouter::wake_at() const {
  return deferred_.empty() ? std::nullopt : std::optional(deferred_.front().until);
}

bool RequestRouter::dispatch(const crdt::Now& now, const Delivery& delivery, bool may_defer) {
  FeatureHost* host = routes_.find(delivery.request);
  const std::string key = host ? host->document_key(delivery.request) : std::string();
  if (key.empty() || !crdt::keyspace::valid_document_key(key)) {
    send(empty_reply(delivery));  // Slack disables apps that refuse its events.
    return true;
  }
  const crdt::DocumentHandle document = admit(delivery, key);
  if (document == nullptr) return true;
  const bool retry = crdt::is_handled(*document, slack::request_origin(delivery.request).id);
  if (retry && replay(delivery, *document)) return true;

  // For a retry whose stored reply has not arrived, only the feature's reply is used.
  const std::uint64_t head = core_.repository.head();
  slack::Outcome outcome = host->handle(delivery.uuid, delivery.request, key);
  if (outcome.defer && may_defer) return false;
  if (retry || !outcome.changes() || crdt::injected(crdt::Bug::kCanary)) {
    held_.send_after(head, respond_with(delivery, outcome));
  } else if (core_.read_only()) {
    decline(delivery, slack::phrase::kReadOnly);
  } else {
    store(now, delivery, key, outcome);
  }
  return true;
}

crdt::DocumentHandle RequestRouter::admit(const Delivery& delivery, const std::string& key) {
  const auto state = core_.member_state();
  if (state == gossip::RosterState::kRemoved) {
    decline(delivery, slack::phrase::kRemoved);
  } else if (core_.leaving()) {
    decline(delivery, slack::phrase::kLeaving);
  } else if (state == gossip::RosterState::kJoining) {
    decline(delivery, slack::phrase::kJoining);
  } else if (core_.awaits_data()) {
    decline(delivery, slack::phrase::kCatchingUp);
  } else if (const auto document = core_.repository.document(key)) {
    return *document;
  } else {
    core_.note(Level::kError, delivery.uuid, document.error().message);
    decline(delivery, kCorruptText);
  }
  return nullptr;
}

bool RequestRouter::replay(const Delivery& delivery, const crdt::Document& document) {
  HttpReply reply = empty_reply(delivery);
  if (const auto* command = std::get_if<slack::SlashCommand>(&delivery.request)) {
    const auto handled = find_handled_request(core_.repository, document, command->id);
    if (!handled || !*handled) return false;
    auto body = slack::reply_again((*handled)->answer);
    if (!body) return false;
    reply = {delivery.exchange, 200, kJson, *std::move(body)};
  }
  ++core_.counters.slack_retries;
  send(std::move(reply));
  return true;
}

void RequestRouter::store(const crdt::Now& now, const Delivery& delivery, const std::string& key,
                          slack::Outcome& outcome) {
  const slack::RequestOrigin origin = slack::request_origin(delivery.request);
  const std::uint64_t row = core_.repository.head() + 1;
  slack::FinishedChange finished = slack::finish_change(outcome, row, now.wall);
  if (crdt::injected(crdt::Bug::kCoreMissing) && !core_.peer->complete()) {
    std::erase_if(finished.delta.written,
                  [](const crdt::Leaf& leaf) { return leaf.path.ends_with("/core"); });
  }
  crdt::Change change;
  change.records = std::move(outcome.records);
  if (!outcome.timeline_entry.empty()) {
    const auto time =
        crdt::injected(crdt::Bug::kTimelineByLocalClock) ? now.wall : origin.signed_at;
    change.records.push_back(
        timeline_record(key, time, origin.id, std::move(outcome.timeline_entry)));
  }
  const HandledRequest handled{std::move(finished.answer),
                               std::move(finished.detail),
                               {origin.signed_at, crdt::document_id(key)}};
  change.records.push_back(request_record(core_.self, row, handled));
  change.deltas.push_back({key, std::move(finished.delta)});

  const auto committed = core_.commit(change);
  if (!committed) {
    core_.note(Level::kError, delivery.uuid, committed.error().message);
    return decline(delivery, kCorruptText);
  }
  if (committed->applied == crdt::Applied::kTooLarge) {
    return send(respond(delivery, slack::plain_message(kFullText)));
  }
  CHECK(committed->applied == crdt::Applied::kApplied);
  ++core_.counters.changes;
  if (core_.config.debug_notices) {
    core_.note(Level::kDebug, delivery.uuid,
               std::string("stored ").append(outcome.verb) + " in " + key);
  }
  const auto* press = std::get_if<slack::ButtonPress>(&delivery.request);
  if (outcome.confirmation && press != nullptr && press->surface == slack::Surface::kMessage) {
    outcome.reply.reset();
  }
  held_.hold(now.steady, committed->seq, respond_with(delivery, outcome));
}

HttpReply RequestRouter::respond_with(const Delivery& delivery, slack::Outcome& outcome) {
  if (outcome.overload != slack::Overload::kNone) {
    HttpReply reply{delivery.exchange, 503, "text/plain", slack::kOverloadText};
    if (outcome.overload == slack::Overload::kNoRetry)
      reply.headers.emplace_back("X-Slack-No-Retry", "1");
    return reply;
  }
  if (outcome.reply && outcome.reply_to) {
    show_ephemeral(delivery, *outcome.reply_to, slack::to_ephemeral_json(*outcome.reply));
    outcome.reply.reset();
  }
  if (outcome.body.empty()) return respond(delivery, outcome.reply);
  return {delivery.exchange, 200, kJson, std::move(outcome.body)};
}

HttpReply RequestRouter::respond(const Delivery& delivery,
                                 const std::optional<slack::Message>& message) {
  const slack::SlashCommand* command = slack::command_in(delivery.request);
  if (!message || command == nullptr || command->channel_id.empty()) return empty_reply(delivery);
  std::string body = slack::to_ephemeral_json(*message);
  if (delivers<slack::SlashCommand>(delivery))
    return {delivery.exchange, 200, kJson, std::move(body)};
  // Slack ignores the response to a press or a shortcut.
  if (command->response_url.empty()) {
    show_ephemeral(delivery, {command->installation(), command->channel_id, command->user_id},
                   body);
    return empty_reply(delivery);
  }
  const auto* press = std::get_if<slack::ButtonPress>(&delivery.request);
  const bool replace = press != nullptr && press->surface == slack::Surface::kEphemeral;
  routes_.find(delivery.request)
      ->calls()
      .call_soon({.installation = command->installation(),
                  .method = slack::kRespond,
                  .url = command->response_url},
                 slack::response_arguments(body, replace), [](const slack::ApiOutcome&) {});
  return empty_reply(delivery);
}

// A late message would confuse, so it is not retried. Where the app cannot post, such as in a DM
// between two people, the user gets a DM instead. It has no buttons, which would act on that DM.
void RequestRouter::show_ephemeral(const Delivery& delivery, const slack::ReplyTarget& to,
                                   std::string_view reply) {
  FeatureCalls& calls = routes_.find(delivery.request)->calls();
  const auto send_direct = [&calls, to, message = std::string(reply)] {
    calls.call_soon({to.installation, slack::kPostMessage, to.user},
                    slack::direct_arguments(to.user, message), [](const slack::ApiOutcome&) {});
  };
  if (to.channel.empty()) return send_direct();
  calls.call_soon({to.installation, slack::kPostEphemeral},
                  slack::ephemeral_arguments(to.channel, to.user, reply, to.thread),
                  [send_direct](const slack::ApiOutcome& outcome) {
                    if (outcome.verdict == slack::ApiVerdict::kRefused) send_direct();
                  });
}

// After a 503 Slack retries an event, but shows a user nothing. The shipped HAProxy configuration
// tries other peers and turns the last 503 into a 200.
void RequestRouter::decline(const Delivery& delivery, std::string_view text) {
  // Any 200 would close a modal and discard what the user entered.
  if (delivers<slack::ViewSubmission>(delivery))
    return send({delivery.exchange, 503, "text/plain", std::string(text)});
  const slack::Message message = slack::plain_message(text);
  if (delivery.balanced || delivers<slack::EventCallback>(delivery)) {
    return send({delivery.exchange, 503, kJson, slack::to_ephemeral_json(message)});
  }
  send(respond(delivery, message));
}

void RequestRouter::send(HttpReply reply) { core_.effects.replies.push_back(std::move(reply)); }

}  // namespace node
