#include "slack/workspace/persona/model/user.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/runtime/feature/decisions.h"
#include "slack/runtime/feature/field_write.h"
#include "slack/runtime/feature/packed.h"
#include "slack/workspace/persona/input/emoji.h"

namespace slack::persona {
namespace {

// Calls `visit(prefix, map)` for each map whose entries are stored as "<prefix>/<key>".
void visit_maps(auto& user, const auto& visit) {
  visit("base", user.history.baselines);
  visit("seen", user.history.sightings);
  visit("write", user.history.writes);
  visit("copy", user.history.copies);
  visit("uncopied", user.history.failed_copies);
  visit("refused", user.refusals);
  visit("told", user.told);
  visit("claim", user.claims);
  visit("emoji", user.emoji_checks);
}

std::map<std::string, crdt::Bytes> leaves_of(const User& user) {
  std::map<std::string, crdt::Bytes> leaves;
  if (user.mode != Mode::kAbsent) leaves["mode"] = pack(user.mode);
  if (user.mode == Mode::kDisconnecting) leaves["disconnection"] = pack(user.disconnection);
  if (user.request.queue != Queue::kNone) leaves["request"] = pack(user.request);
  for (const auto& [emoji, pair] : user.pairs) {
    const std::string path = crdt::child_path("pair", emoji);
    if (!pair.name.empty()) leaves[path + "/name"] = pair.name;
    if (!pair.picture.hash.empty()) leaves[path + "/picture"] = pack(pair.picture);
    if (pair.incoming) leaves[path + "/import"] = pack(*pair.incoming);
    if (pair.incoming || !pair.picture.hash.empty()) leaves[path + "/choice"] = pair.choice();
  }
  if (user.listing != Listing::kNever) leaves["listing"] = pack(user.listing);
  for (const auto& [emoji, applied] : user.followed)
    leaves[crdt::child_path("followed", emoji)] = pack(applied);
  visit_maps(user, [&](std::string_view prefix, const auto& map) {
    for (const auto& [key, value] : map) leaves[crdt::child_path(prefix, key)] = pack(value);
  });
  return leaves;
}

// "choice" names the last request that chose the picture. Finishing an import does not write it, so
// an import that a cut-off peer finishes late cannot undo a newer choice or a removal.
void read_choice(const crdt::Document& document, const std::string& pair_path,
                 const std::string& request, Pair& pair) {
  for (const crdt::Leaf& leaf : document.at(pair_path + "/picture")) {
    pair.picture = unpack<PictureRef>(leaf.value);
    if (pair.picture.request == request) return;
  }
  for (const crdt::Leaf& leaf : document.at(pair_path + "/import")) {
    const auto incoming = unpack<PictureImport>(leaf.value);
    if (incoming.request == request) pair.incoming = incoming;
  }
}

void read_pairs(const crdt::Document& document, User& user) {
  crdt::for_each_below(document, "pair", [&](const auto& path, auto, std::string_view rest) {
    Pair& pair = user.pairs[crdt::unescape_part(rest.substr(0, rest.find('/')))];
    const crdt::Bytes& value = document.winner(path)->value;
    if (rest.ends_with("/name")) pair.name = value;
    if (rest.ends_with("/choice"))
      read_choice(document, path.substr(0, path.rfind('/')), value, pair);
  });
}

void read_followed(const crdt::Document& document, User& user) {
  for (const crdt::Leaf& leaf : document.at("listing"))
    user.listing = std::max(user.listing, unpack<Listing>(leaf.value));
  crdt::for_each_below(document, "followed", [&](auto&, const auto& leaves, std::string_view key) {
    for (const crdt::Leaf& leaf : leaves) {
      for (FollowedPair& applied : unpack<std::vector<FollowedPair>>(leaf.value))
        user.followed[crdt::unescape_part(key)].push_back(std::move(applied));
    }
  });
}

// The value of "mode". Only `pause` and `resume` write the time.
struct StoredMode {
  Mode mode = Mode::kAbsent;
  crdt::WallTime chosen_at{};

  static auto fields(auto& self) { return std::tie(self.mode, self.chosen_at); }
};

// Of a concurrent `pause` and `resume`, the later counts. Otherwise the most restrictive mode wins,
// so that onboarding cannot undo a pause.
Mode read_persona_mode(const crdt::Document& document) {
  Mode strictest = Mode::kAbsent;
  StoredMode chosen;
  for (const crdt::Leaf& leaf : document.at("mode")) {
    const auto one = unpack<StoredMode>(leaf.value);
    if (one.chosen_at == crdt::WallTime()) strictest = std::max(strictest, one.mode);
    if (one.chosen_at > chosen.chosen_at) chosen = one;
  }
  return std::max(strictest, chosen.mode);
}

// A value that lost to a concurrent one can reappear after its picture was released.
void hide_released_pictures(User& user) {
  const auto released = [&](const std::string& hash) {
    return !hash.empty() && std::ranges::none_of(user.claims, [&](const auto& claim) {
      return claim.second == hash;
    });
  };
  for (auto& [emoji, pair] : user.pairs) {
    if (released(pair.picture.hash)) pair.picture = {};
  }
  std::erase_if(user.pairs, [](const auto& entry) { return entry.second.empty(); });
  std::erase_if(user.history.copies, [&](const auto& copy) { return released(copy.second.hash); });
}

}  // namespace

bool may_clear(std::string_view error) {
  return error == "invalid_auth" || error == "accesslimited" || error == "team_added_to_org" ||
         error == "org_login_required" || error == "profile_set_failed";
}

Halves User::persona_for(const std::string& emoji) const {
  if (mode != Mode::kActive) return {};
  for (const std::string& key :
       {emoji, without_skin_tone(emoji), shift_emoji, std::string(kDefaultPair)}) {
    const auto found = pairs.find(key);
    if (found != pairs.end()) return {found->second.name, found->second.picture.hash};
  }
  return {};
}

bool User::uses_picture(const std::string& hash) const {
  const auto in_pair = [&](const auto& entry) {
    const Pair& pair = entry.second;
    return pair.picture.hash == hash || (pair.incoming && pair.incoming->url.ends_with(hash));
  };
  const auto in_copy = [&](const auto& entry) { return entry.second.hash == hash; };
  return std::ranges::any_of(pairs, in_pair) || std::ranges::any_of(history.copies, in_copy);
}

std::string User::emoji_warning(const std::string& emoji) const {
  const auto check = emoji_checks.find(emoji);
  if (check == emoji_checks.end() || !check->second.missing || !pairs.contains(emoji)) return {};
  return missing_emoji_text(emoji, check->second.nearest);
}

UserEntry User::exported(bool prefer_stored) const {
  UserEntry entry;
  for (const auto& [emoji, pair] : pairs) {
    std::string picture = pair.picture.url;
    if (!pair.picture.hash.empty() && (prefer_stored || picture.empty())) {
      picture = std::string(kStoredScheme) + pair.picture.hash;
    }
    if (const auto& incoming = pair.incoming; incoming && !is_in_slack(incoming->origin)) {
      const bool only_source = picture.empty() && incoming->origin == PictureOrigin::kOperator;
      if (incoming->error.empty() || only_source) picture = incoming->url;
    }
    if (!pair.name.empty() || !picture.empty()) entry[emoji] = {pair.name, picture};
  }
  return entry;
}

void User::enroll() {
  if (mode != Mode::kPaused) mode = Mode::kActive;
}

void User::disconnect(Disconnection how) {
  disconnection = how;
  mode = Mode::kDisconnecting;
  pairs.clear();
  refusals.clear();
  for (auto& [emoji, applied] : followed) applied = {FollowedPair{}};
}

void User::erase() {
  const bool left =
      listing == Listing::kListed && mode == Mode::kDisconnecting && !disconnection.dropped;
  *this = {.claims = claims, .listing = left ? Listing::kLeft : listing, .followed = followed};
  // The removals stay, because they explain what remains of a pair that a peer changes meanwhile.
  for (auto& [emoji, applied] : followed) applied = {FollowedPair{}};
  if (listing == Listing::kLeft) followed.clear();
}

void set_picture_source(Pair& pair, PictureImport source) {
  const bool current =
      !source.url.empty() && (source.url == pair.picture.url ||
                              source.url == std::string(kStoredScheme) + pair.picture.hash);
  if (current) {
    pair.incoming.reset();
  } else if (!pair.incoming || pair.incoming->url != source.url || !pair.incoming->error.empty()) {
    pair.incoming = std::move(source);
  }
}

User read_user(const crdt::Document& document) {
  User user;
  user.mode = read_persona_mode(document);
  if (const auto* leaf = document.winner("request"))
    user.request = unpack<QueuedRequest>(leaf->value);
  if (const auto* leaf = document.winner("disconnection"))
    user.disconnection = unpack<Disconnection>(leaf->value);
  read_pairs(document, user);
  read_followed(document, user);
  visit_maps(user, [&]<class Value>(std::string_view prefix, std::map<std::string, Value>& map) {
    crdt::for_each_below(document, prefix, [&](const auto& path, auto, std::string_view key) {
      map[crdt::unescape_part(key)] = unpack<Value>(document.winner(path)->value);
    });
  });
  hide_released_pictures(user);
  // A pair was added while another peer finished a disconnection.
  if (user.mode == Mode::kAbsent && !user.pairs.empty()) user.mode = Mode::kActive;
  return user;
}

std::chrono::seconds pairs_updated_at(const crdt::Document& document) {
  crdt::LwwTimestamp newest;
  crdt::for_each_below(document, "pair", [&](const auto& path, auto, auto) {
    newest = std::max(newest, document.winner(path)->timestamp);
  });
  return second_of(newest);
}

void write_changes(const User& before, const User& after, crdt::Edit& edit) {
  auto old_leaves = leaves_of(before);
  if (after.mode == Mode::kAbsent && after.pairs.empty()) {
    // Also deletes the leaves that read_user() hides.
    for (const auto prefix : std::array<std::string_view, 3>{"pair", "copy", kDecisionsPath}) {
      crdt::for_each_below(edit.document(), prefix,
                           [&](const auto& path, auto, auto) { old_leaves.try_emplace(path); });
    }
  }
  // A mode that read_user() infers from the pairs must outlast them.
  if (after.pairs.empty() && edit.document().at("mode").empty()) old_leaves.erase("mode");
  for (auto& [path, value] : leaves_of(after)) {
    const auto old = old_leaves.extract(path);
    if (!old || old.mapped() != value) edit.write(path, std::move(value));
  }
  for (const auto& [path, value] : old_leaves) edit.remove(path);
}

void write_chosen_mode(crdt::Edit& edit, Mode mode, crdt::WallTime time) {
  edit.write("mode", pack(StoredMode{mode, time}));
}

}  // namespace slack::persona
