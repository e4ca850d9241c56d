#include "node/engine/bug_history.h"

#include <algorithm>
#include <string>

#include "node/core/sender_token.h"
#include "node/replica/body_limits.h"

namespace node {
namespace {

// Only the admin listener checks credentials before a handler runs. The content type tells Slack's
// events from its commands.
crdt::RequestId hash_of_source(const HttpRequest& request) {
  static const BodyLimits kKnownRoutes;
  const std::string_view route = kKnownRoutes.pattern_of(request);
  if (request.listener != Listener::kAdmin)
    return crdt::request_id_of({request.method, route, request.content_type});
  return crdt::request_id_of(
      {request.method, route, sender_authorization(request), request.cookie});
}

crdt::RequestId hash_of_content(const HttpRequest& request) {
  return crdt::request_id_of({request.target, request.body});
}

HttpReply reply_about_bug(const HttpRequest& request) {
  return {request.exchange, 500, kJson,
          R"({"error":"this request failed because of a bug in Muster; see the peer's log"})"};
}

}  // namespace

HttpReply BugHistory::add(crdt::Instant now, const HttpRequest& request) {
  if (failures_.size() == kRememberedMax) failures_.pop_front();
  const crdt::RequestId source = hash_of_source(request);
  const auto earlier = std::ranges::count_if(
      failures_, [&](const Failure& one) { return one.source == source && now < one.at + kPause; });
  failures_.push_back({now, source, hash_of_content(request), earlier + 1 >= kFailuresMax});
  return reply_about_bug(request);
}

std::optional<HttpReply> BugHistory::refusal(crdt::Instant now, const HttpRequest& request) {
  while (!failures_.empty() && failures_.front().at + kRememberFor <= now) failures_.pop_front();
  if (failures_.empty()) return std::nullopt;
  const crdt::RequestId source = hash_of_source(request);
  const crdt::RequestId content = hash_of_content(request);
  for (const Failure& one : failures_) {
    if (one.source != source) continue;
    if (one.content == content) return reply_about_bug(request);
    if (!one.begins_pause || one.at + kPause <= now) continue;
    return HttpReply{request.exchange,
                     503,
                     kJson,
                     R"({"error":"this route is paused because of a bug in Muster; try again"})",
                     false,
                     {{"Retry-After", std::to_string(kPause.count())}}};
  }
  return std::nullopt;
}

bool BugHistory::add_without_request(crdt::Instant now) {
  std::erase_if(without_request_, [&](crdt::Instant at) { return at + kRememberFor <= now; });
  without_request_.push_back(now);
  return std::ssize(without_request_) < kFailuresMax;
}

}  // namespace node
