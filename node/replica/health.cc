#include "node/replica/health.h"

#include <utility>

namespace node {
namespace {

// Requests are refused at an offset of five minutes. A clock this far off is about to cause that.
constexpr std::chrono::seconds kClockAheadMax{60};

// How long a starting peer waits for a message from every other peer. Most links open sooner.
constexpr std::chrono::seconds kStartMax{2};

}  // namespace

bool Health::serve(const crdt::Now& now, const HttpRequest& http) {
  const std::string_view path = std::string_view(http.target).substr(0, http.target.find('?'));
  if (path != "/healthz" && path != "/readyz") return false;
  if (http.method != "GET") {
    core_.refuse_method(http, "GET");
  } else if (path == "/healthz") {
    core_.reply(http, 200, "ok\n", "text/plain");
  } else if (const std::string_view why = why_not_ready(now); !why.empty()) {
    core_.reply(http, 503, std::string(why) + "\n", "text/plain");
  } else {
    core_.reply(http, 200, "ready\n", "text/plain");
  }
  return true;
}

std::string_view Health::why_not_ready(const crdt::Now& now) {
  started_ =
      started_ || !core_.peer || core_.peer->synchronized() || now.steady - began_ >= kStartMax;
  if (core_.config.draining) return "draining";
  if (const auto state = core_.member_state(); state && *state != gossip::RosterState::kActive) {
    return gossip::name_of(*state);
  }
  if (core_.leaving()) return "leaving";
  if (core_.read_only()) return "read-only";
  if (!core_.repository.recovery().catching_up().empty()) return "catching up";
  // Other peers can serve the corrupt channels. A peer without links keeps serving the rest.
  if (core_.repository.repairs().unreadable_documents() > 0 && core_.peer &&
      core_.peer->reach().linked > 0)
    return "damaged";
  if (!started_) return "starting";
  if (core_.slack_clock.is_off(now, kClockAheadMax)) return "clock";
  return {};
}

void Health::tick(const crdt::Now& now) {
  const std::string_view why = why_not_ready(now);
  if (why == std::exchange(logged_not_ready_, why)) return;
  core_.note(Level::kInfo, {},
             why.empty() ? "ready: /readyz returns 200"
                         : "not ready: " + std::string(why) + "; /readyz returns 503");
}

}  // namespace node
