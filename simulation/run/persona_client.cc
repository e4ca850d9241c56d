#include "simulation/run/persona_client.h"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "node/core/reply_header.h"
#include "simulation/check/persona_listing.h"
#include "slack/base/json/json_reader.h"
#include "slack/workspace/persona/front/self_service.h"

namespace simulation {
namespace {

// Longer than a node is paused, so that a step does not take effect after it has ended.
constexpr Duration kStepTimeout = 2min;
constexpr Duration kFormFillTime = 2s;

node::HttpRequest browser_request(std::string target) {
  node::HttpRequest request;
  request.method = "GET";
  request.target = std::move(target);
  return request;
}

node::HttpRequest operator_request(std::string target) {
  node::HttpRequest request = browser_request(std::move(target));
  request.listener = node::Listener::kAdmin;
  request.authorization = std::string("Bearer ") + kOperatorToken;
  return request;
}

// The response must have one of `texts`. An empty text matches any body.
PersonaClient::OnResponse confirmed_by(const std::vector<const char*>& texts,
                                       const PersonaClient::OnEnd& on_end) {
  return [=](const node::HttpReply& reply) {
    const auto is_shown = [&](const char* text) { return reply.body.contains(text); };
    on_end(reply.status == 200 && std::ranges::any_of(texts, is_shown));
  };
}

}  // namespace

void PersonaClient::send(NodeIndex node, node::HttpRequest request, Duration timeout,
                         const OnResponse& then) {
  const auto once = [then,
                     over = std::make_shared<bool>()](const std::optional<node::HttpReply>& reply) {
    if (!std::exchange(*over, true)) then(reply.value_or(node::HttpReply{{}, 0}));
  };
  scheduler_.after(timeout, [once] { once(std::nullopt); });
  request.uuid = {1, ++requests_};
  cluster_.machine(cluster_.placement().route(node)).process().request(std::move(request), once);
}

node::HttpRequest PersonaClient::from_slack(std::string body) {
  const slack::fake::SignedRequest sent = signer_.sign_body(std::move(body), now());
  node::HttpRequest request = browser_request(sent.path());
  request.method = "POST";
  request.content_type = sent.content_type();
  request.timestamps = {sent.timestamp};
  request.signatures = {sent.signature};
  request.body = sent.body;
  return request;
}

void PersonaClient::list(NodeIndex node, const OnResponse& then) {
  send(node, operator_request("/personas"), slack::fake::kAnswerMax, then);
}

void PersonaClient::post_event(NodeIndex node, const std::string& body, bool retry,
                               const OnResponse& then) {
  node::HttpRequest request = from_slack(body);
  request.retry = retry;
  send(node, std::move(request), slack::fake::kAnswerMax, then);
}

NodeIndex PersonaClient::writer_of(const PersonaStep& step) const {
  const NodeIndex offset = step.action == PersonaAction::kConsent ? 1 : 0;
  return cluster_.placement().route((step.node + offset) % cluster_.size());
}

void PersonaClient::perform(const PersonaStep& step, const OnEnd& on_end) {
  switch (step.action) {
    case PersonaAction::kOnboard:
      return onboard(step, on_end);
    case PersonaAction::kConsent:
      return consent(step, on_end);
    case PersonaAction::kEdit:
      slack_.views().close(step.user);
      return command(step, "edit " + step.emoji, [=, this](const node::HttpReply&) {
        scheduler_.after(kFormFillTime, [=, this] { submit_pair(step, on_end); });
      });
    case PersonaAction::kRemove:
      return command(step, "remove " + step.emoji,
                     confirmed_by({slack::persona::kPairRemovedText}, on_end));
    case PersonaAction::kPause:
      return command(step, "pause", confirmed_by({slack::persona::kPersonaPausedText}, on_end));
    case PersonaAction::kResume:
      return command(step, "resume", confirmed_by({slack::persona::kPersonaResumedText}, on_end));
    default:
      CHECK(step.action == PersonaAction::kDisconnect);
      return command(
          step, "disconnect",
          confirmed_by({slack::persona::kDisconnectingText, slack::persona::kDeletingPairsText},
                       on_end));
  }
}

void PersonaClient::command(const PersonaStep& step, const std::string& text,
                            const OnResponse& then) {
  send(step.node, from_slack(slack_.client().command(now(), step.user, "/persona " + text)),
       kStepTimeout, then);
}

void PersonaClient::onboard(const PersonaStep& step, const OnEnd& on_end) {
  nlohmann::json file;
  nlohmann::json& pair = file["users"][step.user][step.emoji];
  if (!step.name.empty()) pair["name"] = step.name;
  if (!step.photo.empty()) {
    pair["picture"] = slack_.files().put("/pictures/" + step.photo, {picture_of_label(step.photo)});
  }
  node::HttpRequest request = operator_request("/onboard?team=" + slack_.setup().team);
  request.method = "POST";
  request.content_type = "application/json";
  request.body = file.dump();
  send(step.node, std::move(request), kStepTimeout, confirmed_by({""}, on_end));
}

void PersonaClient::submit_pair(const PersonaStep& step, const OnEnd& on_end) {
  // Submitting the modal of another step would move that step's pair to this emoji.
  const std::string editing = slack::string_at(slack_.views().top(step.user), "private_metadata");
  if (!editing.empty() && !editing.contains(step.emoji)) return on_end(false);
  slack::fake::ModalInput input{
      {"emoji", step.emoji}, {"name", step.name}, {"upload", picture_of_label(step.photo)}};
  if (step.photo.empty()) input["photo"] = "none";
  auto body = slack_.client().submit(now(), step.user, input);
  // The modal offers to remove the picture only if the pair has one.
  if (!body && input.erase("photo") > 0) body = slack_.client().submit(now(), step.user, input);
  if (!body) return on_end(false);
  send(step.node, from_slack(*body), kStepTimeout,
       confirmed_by({slack::persona::kPairSavedText}, on_end));
}

void PersonaClient::consent(const PersonaStep& step, const OnEnd& on_end) {
  const auto redirected = [=, this](const node::HttpReply& reply) {
    const auto url =
        slack_.oauth().approve(now(), node::reply_header(reply, "Location"), step.user);
    if (!url) return on_end(false);
    node::HttpRequest callback = browser_request(slack::fake::url_target(*url));
    const std::string cookie = node::cookie_set_by(reply);
    callback.cookie = cookie;
    send(writer_of(step), std::move(callback), kStepTimeout, confirmed_by({""}, on_end));
  };
  send(step.node, browser_request("/slack/install?for=persona"), slack::fake::kAnswerMax,
       redirected);
}

}  // namespace simulation
