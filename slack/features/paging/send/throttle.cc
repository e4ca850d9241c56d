#include "slack/features/paging/send/throttle.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/features/paging/providers/http.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/work/outage.h"

namespace slack::paging {
namespace {

constexpr std::string_view kProviderPausePath = "pause";
constexpr std::chrono::seconds kSharedPauseMax = std::chrono::hours(1);
constexpr std::chrono::seconds kOwnPauseMax = std::chrono::minutes(10);
constexpr std::chrono::milliseconds kPauseRecheckEvery = std::chrono::seconds(5);

std::string pause_path(const Contact& contact) {
  const Provider& provider = *contact.provider;
  const std::string address = provider.limits_each_address ? contact.address : "";
  return crdt::child_path(kProviderPausePath,
                          to_string(crdt::request_id_of({provider.name, address})).substr(0, 8));
}

// A provider that refuses a message or asks for a pause would do the same for any other peer.
bool has_reached_provider(const SendResult& result) {
  return result.error.empty() || result.permanent ||
         (result.retry_after + result.backoff + result.retry_in).count() > 0;
}

}  // namespace

std::chrono::milliseconds Throttle::shared_pause(const Contact& contact) {
  std::chrono::milliseconds longest{0};
  const auto document = context_.document(contact.provider->outbox_key());
  if (!document) return longest;
  for (const crdt::Leaf& leaf : (*document)->at(pause_path(contact))) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(
        unpack<crdt::WallTime>(leaf.value) - context_.cluster_time());
    // A longer one comes from a wrong clock.
    if (left <= kSharedPauseMax + kOwnPauseMax) longest = std::max(longest, left);
  }
  return longest;
}

std::optional<Throttle::Pause> Throttle::pause_of(const Contact& contact) {
  const crdt::Instant now = context_.now().steady;
  const auto own = own_pauses_.find(pause_path(contact));
  if (own != own_pauses_.end() && now < own->second.until) {
    return Pause{std::min<crdt::Instant>(own->second.until, now + kPauseRecheckEvery),
                 own->second.error};
  }
  const std::chrono::milliseconds left = shared_pause(contact);
  if (left.count() == 0) return std::nullopt;
  return Pause{now + std::min(left, kPauseRecheckEvery), "the provider has asked for a pause"};
}

void Throttle::end(const Contact& contact, const SendResult& result) {
  --requests_[contact.provider];
  if (has_reached_provider(result)) {
    work::end_outage(context_, contact.provider->outbox_key());
  } else {
    work::extend_outage(context_, contact.provider->outbox_key());
  }
  const std::string path = pause_path(contact);
  if (result.error.empty()) {
    own_pauses_.erase(path);
  } else if (result.retry_after.count() > 0) {
    const std::chrono::seconds asked = std::min(result.retry_after, kSharedPauseMax);
    if (asked <= shared_pause(contact)) return;
    const crdt::WallTime time = context_.cluster_time();
    context_.update(contact.provider->outbox_key(), time, [&](crdt::Edit& edit) {
      crdt::for_each_below(
          edit.document(), kProviderPausePath, [&](const std::string& other, auto leaves, auto) {
            if (other != path && unpack<crdt::WallTime>(leaves.front().value) < time)
              edit.remove(other);
          });
      edit.write(path, pack(crdt::WallTime(time + asked)));
    });
  } else if (result.backoff.count() > 0) {
    OwnPause& own = own_pauses_[path];
    const crdt::Instant now = context_.now().steady;
    if (now < own.until) return;  // The request began before the pause, or is a test.
    own.length = std::min(std::max(result.backoff, 2 * own.length), kOwnPauseMax);
    own.until = now + own.length;
    own.error = result.error;
  }
}

void Throttle::end(const Contact& contact, const HttpResult& result) {
  if (result.status == 429 || (result.status == 503 && result.retry_after.count() > 0))
    return end(contact, read_http_status({}, result));
  --requests_[contact.provider];
}

void Throttle::end_shared_pause(const Contact& contact) {
  if (shared_pause(contact).count() == 0) return;
  context_.update(contact.provider->outbox_key(), context_.cluster_time(),
                  [&](crdt::Edit& edit) { edit.remove(pause_path(contact)); });
}

}  // namespace slack::paging
