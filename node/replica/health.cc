#include "node/replica/health.h"

#include <utility>

#include "node/admin/grants.h"
#include "node/replica/default_check.h"
#include "slack/base/text/form.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"

namespace node {
namespace {

// Requests are refused at an offset of five minutes. A clock this far off is about to cause that.
constexpr std::chrono::seconds kClockAheadMax{60};

// How long a starting peer waits for a message from every other peer. Most links open sooner.
constexpr std::chrono::seconds kStartMax{2};

// Every delivery of alerts reads these documents, and is refused while one of them is corrupt.
const std::string kIntakeDocuments[] = {slack::documents::kGrants.key(),
                                        slack::documents::kShared.key(slack::kRulesKey)};

std::string purpose_of_check(std::string_view target) {
  const std::size_t mark = target.find('?');
  if (mark == std::string_view::npos) return {};
  const auto query = slack::Form::parse(target.substr(mark + 1));
  return query ? std::string(query->at("for")) : "";
}

}  // namespace

bool Health::serve(const crdt::Now& now, const HttpRequest& http) {
  const std::string_view path = std::string_view(http.target).substr(0, http.target.find('?'));
  if (path != "/healthz" && path != "/readyz" && !is_default_check(http)) return false;
  if (http.method != "GET") {
    core_.refuse_method(http, "GET");
  } else if (path == "/healthz") {
    core_.reply(http, 200, "ok\n", "text/plain");
  } else if (const std::string_view why = why_unfit(now, purpose_of_check(http.target));
             !why.empty()) {
    core_.reply(http, 503, std::string(why) + "\n", "text/plain");
  } else {
    core_.reply(http, 200, "ready\n", "text/plain");
  }
  return true;
}

// A drained peer still gets alerts, so a reason about its side must come before "draining".
std::string_view Health::why_unfit(const crdt::Now& now, std::string_view purpose) {
  if (purpose == "alerts") return why_no_alerts(now);
  if (purpose != "preferred" && purpose != "paging") return why_not_ready(now);
  std::string_view why = why_no_alerts(now);
  if (why.empty())
    why = purpose == "paging" ? preference_.why_no_pages(now) : preference_.why_not_preferred(now);
  return why.empty() ? why_not_ready(now) : why;
}

// A peer that is joining or catching up may not know all the others yet, and needs only one of them
// to finish. Its wait for the rest begins after that.
bool Health::has_started(const crdt::Now& now) {
  if (core_.joining() || core_.awaits_data()) {
    began_.reset();
    return started_ = false;
  }
  if (!began_) began_ = now.steady;
  started_ =
      started_ || !core_.peer || core_.peer->synchronized() || now.steady - *began_ >= kStartMax;
  return started_;
}

std::string_view Health::why_not_storing() const {
  if (core_.joining()) return "joining";
  if (core_.member_state() == gossip::RosterState::kRemoved) return "removed";
  if (core_.leaving()) return "leaving";
  if (core_.read_only()) return "read-only";
  if (core_.awaits_data()) return "catching up";
  return {};
}

std::string_view Health::why_no_alerts(const crdt::Now& now) {
  if (core_.config.draining) return "draining";  // The process is about to exit.
  if (const std::string_view why = why_not_storing(); !why.empty()) return why;
  if (core_.repository.repairs().unreadable_documents() > 0) {
    for (const std::string_view key : kIntakeDocuments) {
      if (!core_.repository.copy_of(std::string(key))) return "damaged";
    }
  }
  return has_started(now) ? "" : "starting";
}

std::string_view Health::why_not_ready(const crdt::Now& now) {
  const bool started = has_started(now);
  if (core_.config.draining || core_.member_state() == gossip::RosterState::kDraining)
    return "draining";
  if (const std::string_view why = why_not_storing(); !why.empty()) return why;
  // Other peers can serve the corrupt channels. A peer without links keeps serving the rest.
  if (core_.repository.repairs().unreadable_documents() > 0 && core_.peer &&
      core_.peer->reach().linked > 0)
    return "damaged";
  if (!started) return "starting";
  if (core_.slack_clock.is_off(now, kClockAheadMax)) return "clock";
  return {};
}

void Health::tick(const crdt::Now& now) {
  core_.takes_alerts = why_no_alerts(now).empty();
  const std::string_view why = why_not_ready(now);
  if (why == std::exchange(logged_not_ready_, why)) return;
  core_.note(Level::kInfo, {},
             why.empty() ? "ready: /readyz returns 200"
                         : "not ready: " + std::string(why) + "; /readyz returns 503");
}

}  // namespace node
