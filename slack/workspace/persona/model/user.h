// Everything that is stored about one user's personas, and its mapping to a document.
//
// Callers change a User and store the difference. Each map entry and each half of a pair is its own
// leaf, so concurrent changes to different ones merge. docs/design/personas.md lists the paths.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/workspace/feature/picture.h"
#include "slack/workspace/persona/input/users_file.h"
#include "slack/workspace/persona/model/history.h"

namespace slack::persona {

// The values of these enums are stored.
enum class Mode { kAbsent = 0, kActive = 1, kPaused = 2, kDisconnecting = 3 };
enum class Queue { kNone = 0, kRequest = 1, kDeadLetter = 2 };
// Whether the followed users.json has the user. kLeft is a listed user who has disconnected.
enum class Listing { kNever = 0, kListed = 1, kDropped = 2, kLeft = 3 };

struct PictureRef {
  std::string hash;
  std::string url{};      // Where it came from, if that was a URL given by a user or an operator.
  std::string request{};  // The request that chose it.

  static auto fields(auto& self) { return std::tie(self.hash, self.url, self.request); }
};

// A picture that will replace a pair's current one once it has been fetched.
struct PictureImport {
  PictureOrigin origin = PictureOrigin::kUser;
  std::string url;      // Empty, with kAvatar, for the user's current photo.
  std::string request;  // Imports of one URL by one request share a download.
  std::string error{};  // Why it failed for good.

  static auto fields(auto& self) {
    return std::tie(self.origin, self.url, self.request, self.error);
  }
  bool operator==(const PictureImport&) const = default;
};

struct Pair {
  std::string name{};
  PictureRef picture{};
  std::optional<PictureImport> incoming{};

  [[nodiscard]] bool empty() const { return name.empty() && picture.hash.empty() && !incoming; }
  // The request that chose the picture, or an empty string without one.
  [[nodiscard]] std::string choice() const {
    return incoming ? incoming->request : picture.request;
  }
};

// A pair as the followed users.json last set it. All fields are empty if the file removed it.
struct FollowedPair {
  std::string name{};
  std::string url{};
  std::string etag{};     // Of an object in S3.
  std::string request{};  // Pair::choice().

  static auto fields(auto& self) { return std::tie(self.name, self.url, self.etag, self.request); }
  bool operator==(const FollowedPair&) const = default;
};

// About a pair whose emoji is not a standard one, until Slack confirms that it exists.
struct EmojiCheck {
  std::string request{};  // Set if the user entered the pair, and so gets a message.
  bool missing = false;
  std::string nearest{};  // See nearest_emoji().

  static auto fields(auto& self) { return std::tie(self.request, self.missing, self.nearest); }
  bool operator==(const EmojiCheck&) const = default;
};

// The user's status change that is waiting to be applied.
struct QueuedRequest {
  Queue queue = Queue::kNone;
  crdt::WallTime since{};
  crdt::RequestId trace{};

  static auto fields(auto& self) {
    return std::tie(self.queue, self.since, self.trace.high, self.trace.low);
  }
};

struct Disconnection {
  crdt::WallTime time{};  // A consent after this time stays valid.
  bool anyway = false;    // Deletes the saved profile even if it cannot be restored.
  bool dropped = false;   // Its cause is the user's removal from the followed users.json.

  static auto fields(auto& self) { return std::tie(self.time, self.anyway, self.dropped); }
};

// A call that Slack refused. It is not repeated until one of the first three fields differs.
struct Refusal {
  std::string content;
  crdt::WallTime emoji_since;
  crdt::WallTime granted;
  bool restores = false;  // The sweep lifts it, so that a persona does not stay for good.
  std::string error;

  static auto fields(auto& self) {
    return std::tie(self.content, self.emoji_since, self.granted, self.restores, self.error);
  }
};

// Whether an error can end without any action by the user. The sweep lifts such refusals.
[[nodiscard]] bool may_clear(std::string_view error);

// Keys of User::refusals and User::told.
inline const std::array<std::string, 2> kHalfTopics = {"name", "photo"};
inline const std::string kReadTopic = "read";

struct User {
  Mode mode = Mode::kAbsent;
  std::map<std::string, Pair> pairs;  // By emoji, or kDefaultPair.
  QueuedRequest request;
  Disconnection disconnection;  // For Mode::kDisconnecting.
  ProfileHistory history;
  std::map<std::string, Refusal> refusals;
  std::map<std::string, std::string> told;    // By topic: the cause of the last direct message.
  std::map<std::string, std::string> claims;  // By claim id: a picture's hash.
  Listing listing = Listing::kNever;          // Outlasts a disconnection.
  // By emoji. There are several if peers applied the file concurrently.
  std::map<std::string, std::vector<FollowedPair>> followed;
  std::map<std::string, EmojiCheck> emoji_checks;  // By emoji.
  std::string shift_emoji;  // Of a schedule for which the user is on call. Not in the document.

  // Returns what the pairs prescribe for a status emoji. An empty half stands for the user's own.
  [[nodiscard]] Halves persona_for(const std::string& emoji) const;
  [[nodiscard]] bool uses_picture(const std::string& hash) const;
  // Returns an empty string unless the user has this pair and its emoji is known to be missing.
  [[nodiscard]] std::string emoji_warning(const std::string& emoji) const;
  // Returns the pairs as they appear in users.json.
  [[nodiscard]] UserEntry exported(bool prefer_stored) const;

  // Onboards the user if necessary, and cancels a disconnection.
  void enroll();
  void disconnect(Disconnection how);
  // Ends a disconnection. The claims stay until their pictures are released.
  void erase();
};

// Has the pair's picture fetched from `source`, unless it already came from there.
void set_picture_source(Pair& pair, PictureImport source);

[[nodiscard]] User read_user(const crdt::Document& document);
// Returns when the newest pair was written, in seconds since the epoch.
[[nodiscard]] std::chrono::seconds pairs_updated_at(const crdt::Document& document);
// Writes the leaves in which the two differ.
void write_changes(const User& before, const User& after, crdt::Edit& edit);
// For `pause` and `resume`, which count even if the user has that mode on this peer.
void write_chosen_mode(crdt::Edit& edit, Mode mode, crdt::WallTime time);

}  // namespace slack::persona
