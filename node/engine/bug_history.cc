#include "node/engine/bug_history.h"

#include <algorithm>
#include <string>

namespace node {
namespace {

HttpReply reply_about_bug(ExchangeId exchange) {
  return {exchange, 500, kJson,
          R"({"error":"this request failed because of a bug in Muster; see the peer's log"})"};
}

}  // namespace

HttpReply BugHistory::add(crdt::Instant now, const RequestSummary& request) {
  if (failures_.size() == kRememberedMax) failures_.pop_front();
  const auto earlier = std::ranges::count_if(failures_, [&](const Failure& one) {
    return one.source == request.source && now < one.at + kPause;
  });
  failures_.push_back({now, request.source, request.content, earlier + 1 >= kFailuresMax});
  return reply_about_bug(request.exchange);
}

std::optional<HttpReply> BugHistory::refusal(crdt::Instant now, const HttpRequest& request) {
  while (!failures_.empty() && failures_.front().at + kRememberFor <= now) failures_.pop_front();
  if (failures_.empty()) return std::nullopt;
  const RequestSummary summary = summarize_request(request);
  for (const Failure& one : failures_) {
    if (one.source != summary.source) continue;
    if (one.content == summary.content) return reply_about_bug(request.exchange);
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
