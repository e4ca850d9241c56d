#include "slack/workspace/persona/follow/merge.h"

#include <algorithm>

namespace slack::persona {
namespace {

bool is_same_picture(const FollowedPair& applied, const LocatedPicture& picture) {
  return applied.url == picture.url && applied.etag == picture.etag;
}

bool is_removed(const FollowedPair& applied) { return applied == FollowedPair{}; }

// Returns what to record as applied.
FollowedPair replace_pair(const WantedPair& wanted, const std::vector<FollowedPair>& applied,
                          const std::string& request, Pair& pair) {
  const auto held = std::ranges::find(applied, pair.choice(), &FollowedPair::request);
  FollowedPair record = held == applied.end() ? FollowedPair{.request = pair.choice()} : *held;
  if (wanted.picture.error.empty() && wanted.picture.url.empty()) {
    record = {};
    pair = {};
  } else if (wanted.picture.error.empty() && !is_same_picture(record, wanted.picture)) {
    record = {"", wanted.picture.url, wanted.picture.etag, request};
    pair.incoming = {PictureOrigin::kOperator, wanted.picture.url, request};
  }
  record.name = pair.name = wanted.name;
  return record;
}

// An empty `wanted` removes the pair. Returns whether the pair changed.
bool merge_pair(const std::string& emoji, const WantedPair& wanted, const std::string& request,
                User& user) {
  std::vector<FollowedPair>& applied = user.followed[emoji];
  Pair& pair = user.pairs[emoji];
  const Pair old = pair;
  const bool unedited = std::ranges::contains(applied, pair.name, &FollowedPair::name) &&
                        std::ranges::contains(applied, pair.choice(), &FollowedPair::request);
  const auto known = std::ranges::find_if(applied, [&](const FollowedPair& one) {
    return one.name == wanted.name &&
           (!wanted.picture.error.empty() || is_same_picture(one, wanted.picture));
  });
  const bool removes =
      wanted.name.empty() && wanted.picture.url.empty() && wanted.picture.error.empty();
  if (unedited || (known == applied.end() && !removes)) {
    applied = {replace_pair(wanted, applied, request, pair)};
  } else {
    applied = {removes ? FollowedPair{} : *known};
  }
  const bool changed = pair.name != old.name || pair.choice() != old.choice();
  if (pair.empty()) user.pairs.erase(emoji);
  return changed;
}

}  // namespace

MergeResult merge_file(const FileMerge& merge, User& user) {
  const bool absent = user.mode == Mode::kAbsent;
  const bool has_left = absent && user.listing == Listing::kLeft && !merge.connected;
  if (user.mode == Mode::kDisconnecting || (has_left && merge.listed)) return {};
  if (absent) user.erase();
  MergeResult result;
  for (const auto& [emoji, applied] : user.followed) {
    if (merge.pairs.contains(emoji) || std::ranges::all_of(applied, is_removed)) continue;
    result.changed += merge_pair(emoji, {}, merge.request, user) ? 1 : 0;
  }
  for (const auto& [emoji, wanted] : merge.pairs) {
    if (user.pairs.size() >= kPairsMax && !user.pairs.contains(emoji)) {
      result.left_out.push_back(emoji);
    } else if (merge_pair(emoji, wanted, merge.request, user)) {
      ++result.changed;
    }
  }
  if (merge.listed) {
    user.listing = Listing::kListed;
    user.enroll();
  } else if (user.listing != Listing::kNever) {
    user.listing = Listing::kDropped;
    // A user who has never consented has nothing to keep.
    if (!absent && user.pairs.empty() && !merge.connected && user.history.sightings.empty())
      user.disconnect({.time = merge.now, .dropped = true});
  }
  return result;
}

}  // namespace slack::persona
