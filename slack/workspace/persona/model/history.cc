#include "slack/workspace/persona/model/history.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "crdt/base/bytes.h"
#include "slack/workspace/feature/picture.h"

namespace slack::persona {
namespace {

// A write normally takes effect within this time after the sighting that it follows.
constexpr std::chrono::seconds kWriteWindow{60};
// Slack's last retry of an event comes after six minutes.
constexpr std::chrono::minutes kFoldAfter{15};
constexpr std::size_t kSightingsMax = 256;

std::string sortable(std::int64_t number) {
  return crdt::to_hex(crdt::big_endian(static_cast<std::uint64_t>(number)));
}

std::string time_key(crdt::WallTime time) { return sortable(time.time_since_epoch().count()); }

bool produces(const ProfileHistory& history, const ProfileWrite& write, const std::string& value) {
  if (write.fingerprint.empty()) return value == write.value;
  const AvatarCopy* copy = history.copy_of(value);
  return copy != nullptr && value != write.replaces &&
         looks_same(copy->fingerprint, write.fingerprint);
}

// A read can find the user's new value before its event arrives. A peer may then restore that
// value, which must not make the user's change look like an echo.
bool was_read_before(const ProfileHistory& history, const Sighting& event,
                     const ProfileWrite& write) {
  return !event.from_read() && std::ranges::any_of(history.sightings, [&](const auto& entry) {
    const Sighting& read = entry.second;
    return read.time <= write.after && event.time <= read.read_until && read.shows_same(event);
  });
}

// Returns the content of the write that changed a half between `state` and `sighting`, if any.
std::optional<std::string> explain(const ProfileHistory& history, ProfileState& state, Half half,
                                   const Sighting& sighting) {
  const std::string& value = sighting.values[half];
  std::optional<std::string> persona;
  for (auto entry = history.writes.rbegin(); entry != history.writes.rend(); ++entry) {
    const auto& [key, write] = *entry;
    if (write.half != half || !produces(history, write, value)) continue;
    // Slack has returned this avatar id for the upload, so the times need not be compared.
    const bool has_own_id = half == kPhoto && write.fingerprint.empty() && !value.empty();
    if (write.restores && !has_own_id && was_read_before(history, sighting, write)) continue;
    // A write explains one change. Users return to their former names, so a restore also expires.
    const bool expired = write.restores && state.time > write.after + kWriteWindow;
    if (sighting.time > write.after && !expired && state.echoed.insert(key).second)
      return write.content;
    // The time of a read is approximate, so one change can appear twice, or before its write.
    const bool near = std::chrono::abs(sighting.time - write.after) <= kWriteWindow;
    const bool known_upload = half == kPhoto && write.fingerprint.empty();
    if ((write.restores ? has_own_id : near || known_upload) && value != write.replaces)
      persona = write.content;
  }
  const std::string& expected = sighting.expected[half];
  if (persona || expected.empty() || !state.halves[half].has_own()) return persona;
  const AvatarCopy* copy = history.copy_of(value);
  const bool as_expected = half == kName ? value == expected : copy != nullptr && copy->as_expected;
  return as_expected ? std::optional(expected) : std::nullopt;
}

void advance_half(const ProfileHistory& history, ProfileState& state, Half half,
                  const Sighting& sighting) {
  HalfState& current = state.halves[half];
  const std::string& value = sighting.values[half];
  if (state.time != crdt::WallTime{} && value == current.value) return;
  const std::size_t echoes = state.echoed.size();
  const auto content = explain(history, state, half, sighting);
  const bool predates_read =
      !sighting.from_read() && sighting.time <= current.read_until && value == current.previous;
  if (predates_read && state.echoed.size() == echoes) return;
  current.previous = std::exchange(current.value, value);
  current.read_until = state.time == crdt::WallTime{} ? state.time : sighting.read_until;
  current.written = content.has_value();
  if (content) {
    current.content = *content;
    return;
  }
  // A photo that was replaced before it could be saved does not displace one that was saved.
  const AvatarCopy* copy = half == kPhoto ? history.copy_of(value) : nullptr;
  const bool gone = copy != nullptr && copy->hash.empty() && value != history.latest().values[half];
  if (gone && current.has_own()) return;
  current.own = value;
  current.own_since = sighting.time;
  current.own_url = half == kPhoto ? sighting.photo_url : "";
  current.own_expected = sighting.expected[half];
}

// Whether an event gives the exact time of what a read found.
bool is_superseded(const ProfileHistory& history, const std::string& key, const Sighting& read) {
  for (auto next = history.sightings.upper_bound(key);
       next != history.sightings.end() && next->second.time <= read.read_until; ++next) {
    if (!next->second.from_read() && next->second.shows_same(read)) return true;
  }
  return false;
}

void fold(ProfileHistory& history, crdt::WallTime until) {
  ProfileState baseline = history.state(until);
  const std::set<std::string> echoed = history.state().echoed;
  std::erase_if(history.sightings, [&](const auto& entry) { return entry.second.time <= until; });
  const crdt::WallTime stale = std::min(until, history.latest().time - kFoldAfter);
  std::erase_if(history.writes, [&](const auto& entry) {
    return baseline.echoed.contains(entry.first) ||
           (entry.second.after < stale && !echoed.contains(entry.first));
  });
  std::set<std::string> avatars{baseline.halves[kPhoto].own};
  for (const auto& [key, sighting] : history.sightings) avatars.insert(sighting.values[kPhoto]);
  const auto unused = [&](const auto& entry) { return !avatars.contains(entry.first); };
  std::erase_if(history.copies, unused);
  std::erase_if(history.failed_copies, unused);
  baseline.echoed.clear();
  history.baselines = {{time_key(baseline.time), baseline}};
}

}  // namespace

const Sighting& ProfileHistory::latest() const {
  static const Sighting kNoSighting;
  return sightings.empty() ? kNoSighting : sightings.rbegin()->second;
}

bool ProfileHistory::has_sighting(const std::string& id) const {
  return std::ranges::any_of(sightings,
                             [&](const auto& entry) { return entry.first.ends_with(id); });
}

const AvatarCopy* ProfileHistory::copy_of(const std::string& avatar) const {
  for (const auto* map : {&copies, &failed_copies}) {
    if (const auto found = map->find(avatar); found != map->end()) return &found->second;
  }
  return nullptr;
}

ProfileState ProfileHistory::state(crdt::WallTime until) const {
  ProfileState state = baselines.empty() ? ProfileState{} : baselines.rbegin()->second;
  const crdt::WallTime folded = state.time;
  for (const auto& [key, sighting] : sightings) {
    if (sighting.time <= folded || sighting.time > until || is_superseded(*this, key, sighting))
      continue;
    const bool expired = state.expires > state.time && state.expires <= sighting.time;
    if (expired || sighting.emoji != state.emoji || state.time == crdt::WallTime{})
      state.emoji_since = sighting.time;
    state.emoji = sighting.emoji;
    state.expires = sighting.expires;
    for (const Half half : {kName, kPhoto}) advance_half(*this, state, half, sighting);
    state.time = sighting.time;
  }
  return state;
}

void ProfileHistory::observe(const std::string& id, Sighting sighting, bool partitioned) {
  const std::string key = time_key(sighting.time) + id;
  sightings[key] = std::move(sighting);
  std::optional<crdt::WallTime> until;
  std::size_t remaining = sightings.size();
  for (const auto& [old_key, old] : sightings) {
    const bool settled = !partitioned && old.time < latest().time - kFoldAfter;
    if ((remaining-- > kSightingsMax || settled) && old.time < latest().time) until = old.time;
  }
  if (until) fold(*this, *until);
}

std::string ProfileHistory::record(const std::string& id, ProfileWrite write) {
  write.after = latest().time;
  const auto same_time = [&](const auto& entry) { return entry.second.after == write.after; };
  std::string key = time_key(write.after) + sortable(std::ranges::count_if(writes, same_time)) + id;
  writes[key] = std::move(write);
  return key;
}

}  // namespace slack::persona
