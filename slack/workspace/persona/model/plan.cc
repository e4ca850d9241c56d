#include "slack/workspace/persona/model/plan.h"

#include <algorithm>

namespace slack::persona {
namespace {

struct LastWrite {
  const ProfileWrite* write = nullptr;
  bool unseen = false;  // Neither its echo nor a later read has arrived.
};

LastWrite last_write(const ProfileHistory& history, const ProfileState& state, Half half) {
  const auto last = std::find_if(history.writes.rbegin(), history.writes.rend(),
                                 [&](const auto& entry) { return entry.second.half == half; });
  if (last == history.writes.rend()) return {};
  const bool read_since =
      last->second.after < history.sightings.begin()->second.time ||
      std::ranges::any_of(
          history.sightings,
          [&](const auto& entry) {
            return entry.second.from_read() && entry.second.time > last->second.after;
          });
  return {&last->second, !read_since && !state.echoed.contains(last->first)};
}

// Returns the content that restores the user's own photo. If there is none, notes why in `plan`.
std::optional<std::string> own_photo(const ProfileHistory& history, ProfilePlan& plan) {
  const std::string& own = plan.state.halves[kPhoto].own;
  if (own.empty()) return own;
  const AvatarCopy* copy = history.copy_of(own);
  if (copy != nullptr && !copy->hash.empty()) return copy->hash;
  plan.save_photo = copy == nullptr || copy->emoji_since != plan.state.emoji_since;
  if (!plan.save_photo) plan.photo_error = copy->error;
  return std::nullopt;
}

void plan_half(const ProfileHistory& history, Half half, const std::string& persona,
               ProfilePlan& plan) {
  const HalfState& state = plan.state.halves[half];
  const auto [last, unseen] = last_write(history, plan.state, half);
  if (persona.empty() && !state.written && last == nullptr) return;
  if (unseen) (last->confirmed ? plan.awaits_echo : plan.must_read) = true;
  const auto own = half == kName ? state.own : own_photo(history, plan);
  if (!own || (persona.empty() && !state.has_own())) return;

  std::string shown = state.written ? state.content : *own;
  // A write causes no echo if Slack reduces its content to the value that was already there.
  const bool in_place =
      last != nullptr && last->confirmed && last->fingerprint.empty() && last->value == state.value;
  if (unseen || (in_place && (state.written || !persona.empty()))) shown = last->content;
  const std::string& goal = persona.empty() ? *own : persona;
  const bool overridden_by_hand = !unseen && !state.written &&
                                  (state.content == goal || state.own_expected == goal) &&
                                  state.own_since > plan.state.emoji_since;
  if (shown == goal || overridden_by_hand) return;
  plan.writes[half] = {.half = half,
                       .content = goal,
                       .restores = goal == *own,
                       .replaces = state.own,
                       .value = half == kName ? goal : ""};
}

}  // namespace

bool shows_persona(const ProfileHistory& history) {
  if (history.sightings.empty()) return false;
  ProfilePlan restore{history.state()};
  for (const Half half : {kName, kPhoto}) plan_half(history, half, "", restore);
  return restore.must_read || restore.writes[kName] || restore.writes[kPhoto];
}

ProfilePlan plan_profile(const User& user, crdt::WallTime granted, crdt::WallTime now) {
  ProfilePlan plan{user.history.state()};
  const auto refused = [&](const std::string& topic, const std::string& content) {
    const auto found = user.refusals.find(topic);
    return found != user.refusals.end() && found->second.content == content &&
           found->second.emoji_since == plan.state.emoji_since && found->second.granted == granted;
  };
  if (refused(kReadTopic, "")) return plan;
  const Sighting& latest = user.history.latest();
  // Events are not recorded while the user has no token.
  plan.must_read = latest.granted < granted;
  const bool expired =
      latest.expires != crdt::WallTime{} && latest.expires <= std::max(now, latest.time);
  const Halves persona = user.persona_for(expired ? "" : latest.emoji);
  for (const Half half : {kName, kPhoto}) {
    if (!plan.must_read) plan_half(user.history, half, persona[half], plan);
    auto& write = plan.writes[half];
    if (write && refused(kHalfTopics[half], write->content)) write.reset();
  }
  return plan.must_read ? ProfilePlan{.state = plan.state, .must_read = true} : plan;
}

}  // namespace slack::persona
