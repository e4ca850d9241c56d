#include "slack/fake/limits.h"

#include <algorithm>

#include "crdt/base/check.h"
#include "slack/fake/methods.h"

namespace slack::fake {

int SlackLimits::per_minute(std::string_view method) {
  const MethodInfo* info = find_method(method);
  CHECK(info != nullptr);
  return info->per_minute;
}

std::chrono::seconds SlackLimits::take(crdt::WallTime now, std::string_view method,
                                       std::string_view subject) {
  const int rate = per_minute(method);
  const std::string own_key = std::string(method).append(" ").append(subject);
  if (method == "chat.postMessage") return spend(now, own_key, rate, kMessagesAtOnce);
  if (method == "users.profile.set") {
    const auto wait = spend(now, own_key, kProfileUpdatesPerMinute, kProfileUpdatesPerMinute);
    if (wait.count() > 0) return wait;
  }
  return spend(now, std::string(method), rate, rate);
}

std::chrono::seconds SlackLimits::spend(crdt::WallTime now, const std::string& key, int rate,
                                        int burst) {
  const auto each =
      std::chrono::duration_cast<crdt::WallClock::duration>(std::chrono::minutes(1)) / rate;
  crdt::WallTime& spent = spent_until_[key];
  const crdt::WallTime after = std::max(spent, now) + each;
  const auto over = after - now - each * burst;
  if (over > crdt::WallClock::duration::zero()) {
    return std::chrono::ceil<std::chrono::seconds>(over);
  }
  spent = after;
  return std::chrono::seconds(0);
}

}  // namespace slack::fake
