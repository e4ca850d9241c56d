#include "node/demo/interpreter/backend.h"

#include <algorithm>
#include <utility>

#include "slack/fake/workspace.h"

namespace node::cli {

ChatBackend::Done ChatBackend::require_slack() {
  if (!is_slack_down()) return {};
  return crdt::Error("Slack is down, so nothing was sent; bring it back with slack up");
}

crdt::Result<bool> ChatBackend::await(const std::function<bool()>& condition,
                                      std::chrono::milliseconds timeout) {
  constexpr std::chrono::milliseconds kIntervalMax{200};
  const crdt::Instant deadline = now().steady + timeout;
  for (std::chrono::milliseconds interval{4}; !condition();) {
    if (now().steady >= deadline) return false;
    if (!pause(interval)) return crdt::Error("interrupted");
    interval = std::min(interval * 2, kIntervalMax);
  }
  return true;
}

void ChatBackend::await_lull(const std::function<std::string()>& view) {
  constexpr int kChangesMax = 20;
  for (int changes = 0; changes < kChangesMax; ++changes) {
    const std::string seen = view();
    const auto has_changed = await([&] { return view() != seen; }, kLull);
    if (!has_changed || !*has_changed) return;
  }
}

HttpRequest request_from_slack(ChatBackend& backend, std::string body) {
  const auto made = slack::fake::SlackWorkspace(backend.signing_secret())
                        .sign_body(std::move(body), backend.now().wall);
  return {.method = "POST",
          .target = made.path(),
          .content_type = made.content_type(),
          .signatures = {made.signature},
          .timestamps = {made.timestamp},
          .body = made.body};
}

}  // namespace node::cli
