#include "node/replica/slack_endpoint.h"

#include <utility>

namespace node {

void SlackEndpoint::serve(const crdt::Now& now, const HttpRequest& http) {
  const slack::HttpRequest request{http.method,
                                   http.target,
                                   http.content_type,
                                   slack::header_of(http.timestamps),
                                   slack::header_of(http.signatures),
                                   http.body};
  slack::Request parsed = slack::read_http_request(request, verifier_, now.wall);
  if (const auto* rejection = std::get_if<slack::Rejection>(&parsed)) {
    ++core_.counters.slack_rejected;
    if (rejection->verdict) observe_signature(now, request, *rejection->verdict);
    core_.note(Level::kWarning, http.uuid, "refused a request: " + rejection->reason);
    if (rejection->status == 405) return core_.refuse_method(http, "POST");
    return core_.reply(http, rejection->status, "Refused: " + rejection->reason + ".\n",
                       "text/plain");
  }
  // An ssl_check may be unsigned.
  if (std::holds_alternative<slack::SslCheck>(parsed))
    return core_.reply(http, 200, "", "text/plain");
  observe_signature(now, request, slack::Verdict::kGenuine);
  if (const auto* verification = std::get_if<slack::UrlVerification>(&parsed)) {
    return core_.reply(http, 200, slack::challenge_reply(*verification));
  }
  if (auto* event = std::get_if<slack::EventCallback>(&parsed)) event->retry = http.retry;
  router_.serve(now, {std::move(parsed), http.exchange, http.uuid, http.balanced});
}

void SlackEndpoint::observe_signature(const crdt::Now& now, const slack::HttpRequest& request,
                                      slack::Verdict verdict) {
  using slack::Verdict;
  if (verdict == Verdict::kForged) ++core_.counters.slack_forged;
  const bool untimely = verdict == Verdict::kStale || verdict == Verdict::kFuture;
  const auto stamp = slack::parse_timestamp(request.timestamp.value);
  if (!stamp || !(verdict == Verdict::kGenuine || untimely)) return;
  const crdt::WallTime stamped(*stamp);
  if (untimely) {
    ++core_.counters.slack_untimely;
    const Verdict then =
        verifier_.check(request.timestamp, request.signature, request.body, stamped);
    if (then != Verdict::kGenuine) return;
  }
  core_.slack_clock.take(now, stamped);
}

}  // namespace node
