#include "node/replica/slack_endpoint.h"

#include <algorithm>
#include <utility>

#include "slack/workspace/inbound/socket_mode.h"

namespace node {

void SlackEndpoint::reconfigure(const ReplicaConfig& next) {
  if (next.signing_secret == core_.config.signing_secret &&
      next.previous_signing_secret == core_.config.previous_signing_secret) {
    return;
  }
  verifier_ = slack::Verifier(next.signing_secret, next.previous_signing_secret);
  since_secret_change_ = SignatureCounts{};
}

void SlackEndpoint::serve(const crdt::Now& now, const HttpRequest& http) {
  if (core_.config.signing_secret.empty()) {  // Anyone can sign with an empty secret.
    ++core_.counters.slack_rejected;
    report_refusal(http, {401, "it has no signing secret, and takes only Socket Mode"});
    return core_.reply(http, 401,
                       core_.config.app.has_slack ? "Refused: this peer uses only Socket Mode.\n"
                                                  : "Refused: this peer runs without Slack.\n",
                       "text/plain");
  }
  const slack::HttpRequest request{http.method,
                                   http.target,
                                   http.content_type,
                                   slack::header_of(http.timestamps),
                                   slack::header_of(http.signatures),
                                   http.body};
  slack::Request parsed = slack::read_http_request(request, verifier_, now.wall);
  if (const auto* rejection = std::get_if<slack::Rejection>(&parsed)) {
    ++core_.counters.slack_rejected;
    report_refusal(http, *rejection);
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
  core_.note_arrival(http);
  if (const auto* verification = std::get_if<slack::UrlVerification>(&parsed)) {
    return core_.reply(http, 200, slack::challenge_reply(*verification));
  }
  if (auto* event = std::get_if<slack::EventCallback>(&parsed)) event->retry = http.retry;
  router_.serve(now, {std::move(parsed), http.exchange, http.uuid, http.balanced});
}

void SlackEndpoint::serve_envelope(const crdt::Now& now, const HttpRequest& http) {
  slack::Request parsed =
      slack::parse_envelope_payload(http.target, http.body, observe_socket_time(now, http));
  if (const auto* rejection = std::get_if<slack::Rejection>(&parsed)) {
    ++core_.counters.slack_rejected;
    core_.note(Level::kWarning, http.uuid, "refused an envelope: " + rejection->reason);
    return core_.reply(http, rejection->status, "", "text/plain");
  }
  if (auto* event = std::get_if<slack::EventCallback>(&parsed)) event->retry = http.retry;
  router_.overhear({.body = http.body, .is_envelope = true});
  router_.serve(now, {std::move(parsed), http.exchange, http.uuid});
}

// A wrong clock makes a peer refuse signatures, but envelopes have none.
void SlackEndpoint::serve_probe(const crdt::Now& now, const HttpRequest& http,
                                std::string_view why_not_ready) {
  observe_socket_time(now, http);
  const bool serves = why_not_ready.empty() || why_not_ready == "clock";
  core_.reply(http, serves ? 200 : 503, "", "text/plain");
}

crdt::WallTime SlackEndpoint::observe_socket_time(const crdt::Now& now, const HttpRequest& http) {
  const auto seconds = slack::parse_timestamp(slack::header_of(http.timestamps).value);
  if (!seconds) return std::chrono::floor<std::chrono::seconds>(now.wall);
  core_.slack_clock.observe(now, crdt::WallTime(*seconds));
  newest_timestamp_ = std::max(newest_timestamp_, {crdt::WallTime(*seconds)});
  return crdt::WallTime(*seconds);
}

void SlackEndpoint::observe_signature(const crdt::Now& now, const slack::HttpRequest& request,
                                      slack::Verdict verdict) {
  using slack::Verdict;
  if (verdict == Verdict::kForged) ++core_.counters.slack_forged;
  if (since_secret_change_) {
    if (verdict == Verdict::kForged) ++since_secret_change_->forged;
    if (verdict == Verdict::kGenuine) ++since_secret_change_->genuine;
  }
  const bool untimely = verdict == Verdict::kStale || verdict == Verdict::kFuture;
  const auto seconds = slack::parse_timestamp(request.timestamp.value);
  if (!seconds || !(verdict == Verdict::kGenuine || untimely)) return;
  const crdt::WallTime timestamp(*seconds);
  if (untimely) {
    ++core_.counters.slack_untimely;
    const Verdict then =
        verifier_.check(request.timestamp, request.signature, request.body, timestamp);
    if (then != Verdict::kGenuine) return;
  }
  core_.slack_clock.observe(now, timestamp);
  if (!untimely) newest_timestamp_ = std::max(newest_timestamp_, {timestamp});
}

}  // namespace node
