// Buttons of the board. They may be pressed before this peer has heard of what they stand beside:
// the board is drawn by another one, and Slack shows it at once.
#include <utility>

#include "node/replica/impl.h"
#include "slack/incident/model/click.h"

namespace node {
namespace {

using crdt::Now;
using slack::incident::Sight;

constexpr std::size_t kLatePressesMax = 256;  // More people than press within a second.
// Changes take milliseconds from peer to peer, and Slack gives up after three seconds.
constexpr std::chrono::seconds kPressWaitMax{1};
constexpr const char* kLateText =
    "This peer has not heard yet of what the board showed you, so nothing was changed. Please "
    "press "
    "again in a moment.";

}  // namespace

void Replica::Impl::serve_press(const Now& now, const HttpRequest& http,
                                const slack::ButtonPress& press) {
  ++counters_.slack_presses;
  auto seen = slack::incident::decode_seen(press.block_id);
  if (!seen) return reply(http, 200, "", "text/plain");  // Of a message that is no board.
  const auto document = repository_.document(slack::document_key(press.command));
  const bool ahead = document && judge(**document, *seen) == Sight::kAhead;
  if (!ahead) return serve_command(now, {http, press.command, &*seen});
  if (late_presses_.size() >= kLatePressesMax) {
    return answer(now, {http, press.command, &*seen}, slack::plain_reply(kLateText));
  }
  LatePress late{{}, press, *std::move(seen), now.steady + kPressWaitMax};
  late.http.exchange = http.exchange;
  late.http.uuid = http.uuid;
  late.http.balanced = http.balanced;
  late_presses_.push_back(std::move(late));
}

void Replica::Impl::serve_late_presses(const Now& now) {
  for (LatePress& late : std::exchange(late_presses_, {})) {
    const Asked asked{late.http, late.press.command, &late.seen};
    const auto document = repository_.document(slack::document_key(late.press.command));
    if (!document || judge(**document, late.seen) != Sight::kAhead) {
      serve_command(now, asked);
    } else if (late.until <= now.steady) {
      answer(now, asked, slack::plain_reply(kLateText));
    } else {
      late_presses_.push_back(std::move(late));
    }
  }
}

}  // namespace node
