#include "simulation/check/profile_oracle.h"

namespace simulation {

ProfileOracle::ProfileOracle(const Look& original, Coverage& coverage)
    : coverage_(coverage), shown_(original) {
  for (const std::size_t half : {0, 1})
    choices_[half].push_back({.value = original[half], .reported = true});
}

void ProfileOracle::changed_by_hand(Time at, std::size_t half, const std::string& value,
                                    const std::string& emoji) {
  if (value == shown_[half]) return;
  if (!shows_own(half)) coverage_.reach(CoveragePoint::kPersonaChangedByHand);
  ever_shown_[half].insert(std::exchange(shown_[half], value));
  choices_[half].push_back({value, at, emoji});
}

void ProfileOracle::written(Caller caller, Time sent, const Look& look) {
  for (const std::size_t half : {0, 1}) {
    ever_shown_[half].insert(shown_[half]);
    if (std::exchange(shown_[half], look[half]) == look[half]) continue;
    last_written_[half] = look[half];
    coverage_.reach(shows_own(half) ? CoveragePoint::kOwnRestored : CoveragePoint::kPersonaApplied);
    Choice& choice = choices_[half].back();
    if (std::exchange(choice.overwritten, true)) continue;
    const auto read = choice.read_at.find(caller);
    choice.avoidable =
        sent > choice.at + kRaceWindow || (read != choice.read_at.end() && read->second <= sent);
    if (!choice.avoidable && !choice.reported) coverage_.reach(CoveragePoint::kHandChangeRaced);
  }
}

void ProfileOracle::read(Caller caller, Time answered) {
  for (std::vector<Choice>& choices : choices_) choices.back().read_at.emplace(caller, answered);
}

ProfileOracle::Choices ProfileOracle::unreported() const {
  Choices found;
  for (const std::size_t half : {0, 1}) {
    const Choice& last = choices_[half].back();
    if (!last.overwritten && !last.reported) found[half] = choices_[half].size() - 1;
  }
  return found;
}

void ProfileOracle::reported(const Choices& choices, const std::string& emoji) {
  for (const std::size_t half : {0, 1}) {
    if (!choices[half]) continue;
    Choice& choice = choices_[half][*choices[half]];
    choice.reported = true;
    choice.emoji_reported |= choice.emoji == emoji;
  }
}

void ProfileOracle::records_lost(const std::string& emoji) {
  emoji_at_losses_.insert(emoji);
  for (const std::size_t half : {0, 1}) {
    ever_shown_[half].insert(shown_[half]);
    choices_[half].back().confusable = ever_shown_[half];
  }
}

// An older choice passes only if no peer had to know of any newer one.
bool ProfileOracle::shows_own(std::size_t half) const {
  for (auto choice = choices_[half].rbegin(); choice != choices_[half].rend(); ++choice) {
    if (choice->value == shown_[half] || choice->confusable.contains(shown_[half])) return true;
    if (choice->reported || choice->avoidable) break;
  }
  return false;
}

bool ProfileOracle::needs_excuse(const ListedUser& user, const std::string& emoji) const {
  const auto pair = user.pairs.find(user.pairs.contains(emoji) ? emoji : "default");
  const Look persona =
      user.state == "active" && pair != user.pairs.end() ? pair->second.look : Look();
  for (const std::size_t half : {0, 1}) {
    const Choice& last = choices_[half].back();
    if (!persona[half].empty() && shown_[half] == persona[half]) continue;
    if (shown_[half] != last.value || (!persona[half].empty() && last.emoji != emoji)) return true;
  }
  return false;
}

std::string ProfileOracle::wrong(const ListedUser& user, const std::string& emoji) const {
  const auto pair = user.pairs.find(user.pairs.contains(emoji) ? emoji : "default");
  Look persona;
  if (user.state == "active" && pair != user.pairs.end()) {
    persona = pair->second.look;
    const bool full = !persona[0].empty() && !persona[1].empty();
    coverage_.reach(full ? CoveragePoint::kFullPairChecked : CoveragePoint::kHalfPairChecked);
    if (pair->first == "default") coverage_.reach(CoveragePoint::kDefaultPairChecked);
  }
  for (const std::size_t half : {0, 1}) {
    const Choice& last = choices_[half].back();
    const bool own = shows_own(half);
    // A change by hand stays visible until the emoji changes. If the emoji changed and
    // changed back unseen, the user appears to have replaced the current persona.
    const bool unseen =
        !last.overwritten && !last.emoji_reported && last_written_[half] == persona[half];
    const bool own_allowed =
        persona[half].empty() || last.emoji == emoji || unseen || emoji_at_losses_.contains(emoji);
    if ((own && own_allowed) || (!persona[half].empty() && shown_[half] == persona[half])) continue;
    std::string text = "shows the ";
    text.append(kLookParts[half]).append(" \"").append(shown_[half]).append("\" instead of \"");
    return text.append(persona[half].empty() ? last.value : persona[half]).append("\"");
  }
  return "";
}

}  // namespace simulation
