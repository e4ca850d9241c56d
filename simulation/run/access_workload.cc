#include "simulation/run/access_workload.h"

#include <array>
#include <memory>
#include <nlohmann/json.hpp>

#include "simulation/core/node_clock.h"
#include "simulation/incident/slack_requests.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/chat/notify/channel_sweep.h"

namespace simulation {
namespace {

constexpr const char* kPrivateChannel = "CIPRIVATE";
constexpr const char* kTurningChannel = "CITURNS";
constexpr const char* kDeclarer = "UA0";
constexpr std::array kAccessUsers{"UA1", "UA2", "UA3", "UA4"};
constexpr Duration kAccessStepEvery = 8s;
constexpr Duration kAccessAnswerWait = 5s;
// Two rounds of the sweep, with time for the open incidents of alerts, and the longest backoff.
constexpr Duration kAccessSettles = 2 * slack::chat::ChannelSweep::kOpenEvery + 2min;

std::string incident_path(const std::string& channel) { return "/api/v1/incidents/T1/" + channel; }

}  // namespace

void AccessWorkload::schedule() {
  const Options& options = context_.plan.options;
  if (options.alerts == 0) return;
  slack::fake::SlackWebApi& slack = context_.cluster.api().slack();
  slack.users().add({kDeclarer});
  for (const char* user : kAccessUsers) slack.users().add({user});
  for (const std::string channel : {kPrivateChannel, kTurningChannel}) {
    slack.directory().add({.id = channel,
                           .is_private = channel == kPrivateChannel,
                           .members = {slack::fake::kBotUserId, kDeclarer}});
    context_.scheduler.at(2s, [this, channel] { declare(channel); });
  }
  context_.scheduler.at(random_.between(0us, options.length), [this, &slack] {
    slack.people().convert_to_private(now(), kTurningChannel, kDeclarer);
    deliver_some_events();
  });
  for (Time at = 3s; at < options.length; at += random_.exponential(kAccessStepEvery)) {
    context_.scheduler.at(at, [this] { act(); });
  }
}

NodeIndex AccessWorkload::any_peer() {
  return context_.cluster.placement().route(random_.below(context_.plan.options.nodes));
}

crdt::WallTime AccessWorkload::now() const { return kRunBegins + context_.scheduler.now(); }

void AccessWorkload::fail(Check check, std::string detail) {
  context_.verdict.fail({check, std::move(detail), context_.scheduler.now()});
}

void AccessWorkload::send(const std::string& body, NodeIndex peer, const OnBody& on_reply) {
  const slack::fake::SignedRequest sent = signer_.sign_body(body, now());
  context_.oracle.sent(request_id_in(body), std::stoll(sent.timestamp));
  context_.cluster.machine(peer).process().request(
      http_request_of(sent), [on_reply](const auto& reply) {
        if (on_reply) on_reply(reply && reply->status == 200 ? reply->body : "");
      });
}

void AccessWorkload::declare(const std::string& channel) {
  slack::fake::Client& client = context_.cluster.api().slack().client();
  send(client.command(now(), kDeclarer, "/ir declare Secret", channel), any_peer(),
       [this, channel](const std::string& reply) {
         const bool refused = reply.empty() || slack::fake::SlackWorkspace::classify_reply(
                                                   200, reply) == slack::fake::ReplyKind::kRefused;
         if (!refused || context_.scheduler.now() >= context_.plan.options.length) return;
         context_.scheduler.after(kAccessStepEvery, [this, channel] { declare(channel); });
       });
}

void AccessWorkload::deliver_some_events() {
  for (const auto& event : context_.cluster.api().slack().events().take()) {
    if (random_.chance(1, 3)) continue;
    const Duration delay = random_.chance(1, 4) ? random_.between(0us, 30s) : 0us;
    context_.scheduler.after(delay, [this, body = event.body] { send(body, any_peer()); });
  }
}

void AccessWorkload::act() {
  const std::string channel = random_.chance(2, 3) ? kPrivateChannel : kTurningChannel;
  const std::string user = kAccessUsers.at(random_.below(kAccessUsers.size()));
  const std::uint64_t choice = random_.below(10);
  if (choice >= 7) return probe(user);
  if (channel == kPrivateChannel) ever_belonged_.insert(user);
  if (choice >= 3) return change_holders(channel, user, choice - 3);
  slack::fake::SlackWebApi& slack = context_.cluster.api().slack();
  slack.people().set_member(now(), channel, user, !slack.directory().at(channel).contains(user));
  deliver_some_events();
}

// A task is removed again, or its assignment undone, through any peer.
void AccessWorkload::change_holders(const std::string& channel, const std::string& user,
                                    std::uint64_t choice) {
  const std::string path = incident_path(channel);
  if (choice == 0) {
    return context_.admin.ask(any_peer(), {"PATCH", path, {{"lead", user}}}, [](const auto&) {});
  }
  const auto take_back = [this, path, user, choice](const AdminClient::Response& answer) {
    const std::string id = slack::string_at(slack::child(answer.body, "task"), "id");
    if (id.empty() || random_.chance(1, 6)) return;
    AdminClient::Question question{"DELETE", path + "/tasks/" + id, {}};
    if (choice == 1) question = {"PATCH", question.target, {{"unassign", {user}}}};
    context_.scheduler.after(random_.exponential(kAccessStepEvery), [this, question] {
      context_.admin.ask(any_peer(), question, [](const auto&) {});
    });
  };
  context_.admin.ask(
      any_peer(), {"POST", path + "/tasks", {{"text", "Look"}, {"assignees", {user}}}}, take_back);
}

void AccessWorkload::sign_in(const std::string& user, NodeIndex peer) {
  const auto open_link = [this, user, peer](const std::string& reply) {
    constexpr std::string_view kBeforeLink = "/ui/#/link/";
    const std::size_t at = reply.find(kBeforeLink);
    if (at == std::string::npos) return;
    const std::size_t start = at + kBeforeLink.size();
    const std::string link = reply.substr(start, reply.find('|', start) - start);
    context_.admin.ask(peer, {"POST", "/api/v1/session", {{"link", link}}},
                       [this, user](const AdminClient::Response& answer) {
                         if (answer.status == 200) cookies_[user] = answer.cookie;
                       });
  };
  send(context_.cluster.api().slack().client().command(now(), user, "/ir web", "CILOBBY"), peer,
       open_link);
}

void AccessWorkload::probe(const std::string& user) {
  AdminClient::Question question{"GET", incident_path(kPrivateChannel), {}, kReaderToken};
  const bool signed_in = cookies_.contains(user);
  if (signed_in) question.cookie = cookies_.at(user);
  if (!signed_in) sign_in(user, any_peer());
  context_.admin.ask(any_peer(), question, [this, user, signed_in](const auto& answer) {
    if (signed_in && ever_belonged_.contains(user)) return;
    const bool unanswered = answer.status == 0 || answer.status == 503;
    if (!context_.coverage.runs_unless(unanswered, Check::kPrivateIncidentIsHidden)) return;
    if (answer.status != 200) return;
    fail(Check::kPrivateIncidentIsHidden, signed_in ? user : "a reader");
  });
}

std::optional<std::set<std::string>> AccessWorkload::expected_audience(
    const std::string& channel, const HealedCluster& healed) {
  const auto incident = std::make_shared<AdminClient::Response>();
  context_.admin.ask(healed.peers.front(), {"GET", incident_path(channel), {}},
                     [incident](const AdminClient::Response& answer) { *incident = answer; });
  healed.pass(kAccessAnswerWait);
  if (incident->status != 200) return std::nullopt;
  std::set<std::string> audience = context_.cluster.api().slack().directory().at(channel).members;
  audience.insert(slack::string_at(slack::child(incident->body, "lead"), "id"));
  for (const nlohmann::json& task : slack::child(incident->body, "tasks")) {
    if (slack::true_at(task, "removed")) continue;
    for (const nlohmann::json& person : slack::child(task, "assignees")) {
      audience.insert(slack::string_at(person, "id"));
    }
  }
  return audience;
}

void AccessWorkload::check_audience(const std::string& channel, const HealedCluster& healed) {
  const auto audience = expected_audience(channel, healed);
  if (!audience) return context_.coverage.excused(Check::kPrivateIncidentAudience);
  std::map<std::string, std::string> requesters = cookies_;
  requesters["a reader"] = "";
  for (const NodeIndex peer : healed.peers) {
    for (const auto& [user, cookie] : requesters) {
      const int expected = audience->contains(user) ? 200 : 404;
      const std::string who =
          std::string(user).append(" in ").append(channel).append(" on ") + letter_of(peer);
      context_.admin.ask(peer,
                         {.method = "GET",
                          .target = incident_path(channel),
                          .token = kReaderToken,
                          .cookie = cookie},
                         [this, who, expected](const AdminClient::Response& answer) {
                           context_.coverage.ran(Check::kPrivateIncidentAudience);
                           if (answer.status == expected) return;
                           fail(Check::kPrivateIncidentAudience,
                                who + " gets " + std::to_string(answer.status));
                         });
    }
  }
  healed.pass(kAccessAnswerWait);
}

void AccessWorkload::audit(const HealedCluster& healed) {
  if (context_.plan.options.alerts == 0) return;
  healed.pass(kAccessSettles);
  cookies_.clear();
  for (const char* user : kAccessUsers) sign_in(user, healed.peers.front());
  healed.pass(kAccessAnswerWait);
  context_.coverage.ran(Check::kUsersCanSignIn, kAccessUsers.size());
  if (cookies_.size() < kAccessUsers.size()) {
    return fail(Check::kUsersCanSignIn, "a link from /ir web failed");
  }
  for (const char* channel : {kPrivateChannel, kTurningChannel}) check_audience(channel, healed);
}

}  // namespace simulation
