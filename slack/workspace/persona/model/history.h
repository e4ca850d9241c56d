// What a user's profile has shown and what Muster has written to it.
//
// Slack does not say who changed a profile. Muster therefore records each write before sending it,
// and treats every change that no write explains as the user's own. That conclusion is computed
// when the history is read, so it corrects itself when a late event or another peer's write
// arrives. See docs/design/personas.md.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>

#include "crdt/base/instant.h"

namespace slack::persona {

// An index into Halves.
enum Half : unsigned char { kName = 0, kPhoto = 1 };
using Halves = std::array<std::string, 2>;

// Two vocabularies describe a half. Its *value* is what Slack reports: a display name or an avatar
// id. Its *content* is what Muster sends: a display name or the hash of a stored picture. For
// Slack's generated avatar, both are empty.

// The profile at one moment, from an event or from users.profile.get.
struct Sighting {
  crdt::WallTime time{};  // By Slack's clock.
  std::string emoji{};
  crdt::WallTime expires{};  // The epoch if the status does not expire.
  Halves values{};
  std::string photo_url{};
  // The content that the pairs prescribed. Identifies a persona whose write record was lost.
  Halves expected{};
  crdt::WallTime granted{};  // Of the user's token at the time.
  // A read happened between `time` and this. For an event it is the epoch.
  crdt::WallTime read_until{};

  [[nodiscard]] bool from_read() const { return read_until != crdt::WallTime{}; }
  [[nodiscard]] bool shows_same(const Sighting& other) const {
    return emoji == other.emoji && expires == other.expires && values == other.values;
  }
  static auto fields(auto& self) {
    return std::tie(self.time, self.emoji, self.expires, self.values[kName], self.values[kPhoto],
                    self.photo_url, self.expected[kName], self.expected[kPhoto], self.granted,
                    self.read_until);
  }
};

// A call that has or may have changed the profile.
struct ProfileWrite {
  Half half = kName;
  crdt::WallTime after{};  // The time of the newest sighting when it was sent.
  std::string content{};
  bool restores = false;      // The content is the user's own.
  std::string replaces{};     // The user's own value when it was sent.
  std::string fingerprint{};  // Identifies an uploaded picture while `value` is unknown.
  bool confirmed = false;
  std::string value{};

  static auto fields(auto& self) {
    return std::tie(self.half, self.after, self.content, self.restores, self.replaces,
                    self.fingerprint, self.confirmed, self.value);
  }
};

// A downloaded avatar.
struct AvatarCopy {
  std::string hash{};  // Empty if the download failed.
  std::string fingerprint{};
  bool as_expected = false;  // It looks like the picture in Sighting::expected.
  std::string error{};
  crdt::WallTime emoji_since{};  // A failed download is repeated after the emoji changes.

  static auto fields(auto& self) {
    return std::tie(self.hash, self.fingerprint, self.as_expected, self.error, self.emoji_since);
  }
};

// What the sightings up to some time say about one half.
struct HalfState {
  std::string value;
  bool written = false;  // Muster caused `value`.
  std::string content;   // Of the last write that appeared in the profile.

  // The last value that the user chose. own_since is the epoch if there is none.
  std::string own;
  crdt::WallTime own_since;
  std::string own_url;
  std::string own_expected;

  // If a read found `value`, an event up to `read_until` may be older and still show `previous`.
  std::string previous;
  crdt::WallTime read_until;

  [[nodiscard]] bool has_own() const { return own_since != crdt::WallTime{}; }
  static auto fields(auto& self) {
    return std::tie(self.value, self.written, self.content, self.own, self.own_since, self.own_url,
                    self.own_expected, self.previous, self.read_until);
  }
};

struct ProfileState {
  crdt::WallTime time;  // Of the last sighting included.
  std::string emoji;
  crdt::WallTime expires;
  crdt::WallTime emoji_since;
  std::array<HalfState, 2> halves;
  std::set<std::string> echoed;  // Keys of the writes that have appeared. Not stored.

  static auto fields(auto& self) {
    return std::tie(self.time, self.emoji, self.expires, self.emoji_since, self.halves[kName],
                    self.halves[kPhoto]);
  }
};

// The keys of the first three maps sort by time.
struct ProfileHistory {
  std::map<std::string, ProfileState> baselines;  // The last one stands for all older sightings.
  std::map<std::string, Sighting> sightings;
  std::map<std::string, ProfileWrite> writes;
  std::map<std::string, AvatarCopy> copies;  // By avatar id.
  // Kept apart, so that one peer's failure cannot replace another peer's concurrent success.
  std::map<std::string, AvatarCopy> failed_copies;

  // Returns an empty sighting if there is none.
  [[nodiscard]] const Sighting& latest() const;
  [[nodiscard]] bool has_sighting(const std::string& id) const;
  [[nodiscard]] const AvatarCopy* copy_of(const std::string& avatar) const;
  [[nodiscard]] ProfileState state(crdt::WallTime until = crdt::WallTime::max()) const;

  // Adds a sighting, and folds old ones into a baseline. While `partitioned`, writes may be
  // missing, so it folds only what exceeds the size limit. `id` must be unique to the sighting.
  void observe(const std::string& id, Sighting sighting, bool partitioned);
  // Adds a write that is about to be sent, and returns its key.
  std::string record(const std::string& id, ProfileWrite write);
};

}  // namespace slack::persona
