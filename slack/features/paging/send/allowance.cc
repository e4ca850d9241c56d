#include "slack/features/paging/send/allowance.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

constexpr std::chrono::minutes kCapWindow{15};
constexpr std::chrono::milliseconds kCapTolerance{100};  // Between the wall and monotonic clocks.
constexpr std::size_t kSignInLinksMax = 3;
constexpr std::size_t kCalmMessagesPerMinute = 5;
constexpr std::chrono::seconds kStormPause{5};  // As ntfy's default limit.

// The path in the person's document, below which each message has a leaf with its time.
std::string recent_messages_path(const Provider& provider, Cap kind) {
  if (kind == Cap::kSignIns) return "links/" + std::string(provider.name);
  return (kind == Cap::kTests ? "tested/" : "recent/") + std::string(provider.name);
}

bool has_cap(const Provider& provider, Cap kind) {
  return kind == Cap::kSignIns || provider.cap != nullptr;
}

}  // namespace

std::optional<std::chrono::milliseconds> wait_for_cap(FeatureContext& context,
                                                      const Recipient& recipient, Cap kind) {
  const Provider& provider = *recipient.contact.provider;
  if (!has_cap(provider, kind)) return std::nullopt;
  const auto document = context.copy_of(person_key(recipient.user));
  if (!document) return std::nullopt;
  std::vector<crdt::WallTime> times;
  crdt::for_each_below(*document, recent_messages_path(provider, kind),
                       [&](auto&, auto leaves, auto) {
                         times.push_back(unpack<crdt::WallTime>(leaves.front().value));
                       });
  const std::size_t cap = kind == Cap::kSignIns
                              ? kSignInLinksMax
                              : provider.cap(provider.settings_in(context.settings()));
  if (times.size() < cap) return std::nullopt;
  std::ranges::sort(times, std::greater());
  const auto wait = std::chrono::ceil<std::chrono::milliseconds>(times[cap - 1] + kCapWindow -
                                                                 context.cluster_time());
  // A longer wait comes from a wrong clock.
  return wait > kCapTolerance && wait <= 2 * kCapWindow ? std::optional(wait) : std::nullopt;
}

void count_toward_cap(FeatureContext& context, const Recipient& recipient, Cap kind) {
  if (!has_cap(*recipient.contact.provider, kind)) return;
  const std::string parent = recent_messages_path(*recipient.contact.provider, kind);
  const std::string name = to_string(context.unique_id());
  const crdt::WallTime now = context.cluster_time();
  context.update(person_key(recipient.user), now, [&](crdt::Edit& edit) {
    crdt::for_each_below(edit.document(), parent, [&](const std::string& path, auto leaves, auto) {
      const auto age = now - unpack<crdt::WallTime>(leaves.front().value);
      if (std::chrono::abs(age) > kCapWindow) edit.remove(path);
    });
    edit.write(crdt::child_path(parent, name), pack(now));
  });
}

bool StormPace::admits(const std::string& lane, crdt::Instant now) {
  while (!sent_.empty() && sent_.front().first + std::chrono::minutes(1) < now) sent_.pop_front();
  std::size_t count = 0;
  crdt::Instant last = crdt::Instant::min();
  for (const auto& [time, other] : sent_) {
    if (other != lane) continue;
    ++count;
    last = time;
  }
  return count < kCalmMessagesPerMinute || last + kStormPause <= now;
}

}  // namespace slack::paging
