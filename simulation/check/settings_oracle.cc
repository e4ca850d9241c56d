#include "simulation/check/settings_oracle.h"

namespace simulation {

SettingsOracle::Values& SettingsOracle::possible(const std::string& field) {
  return possible_.try_emplace(field, Values{""}).first->second;
}

std::map<std::string, std::string> SettingsOracle::effects_of(const PersonaStep& step) const {
  std::map<std::string, std::string> effects;
  if (step.action == PersonaAction::kConsent) {
    effects["consent"] = "yes";
  } else if (step.action == PersonaAction::kPause || step.action == PersonaAction::kResume) {
    effects["paused"] = step.action == PersonaAction::kPause ? "yes" : "";
  } else if (step.action == PersonaAction::kDisconnect) {
    for (const auto& [field, values] : possible_) effects[field] = "";
  } else {
    effects[step.emoji + " name"] = step.name;
    effects[step.emoji + " photo"] = step.photo;
  }
  return effects;
}

void SettingsOracle::attempted(const PersonaStep& step) {
  disconnected_ = disconnected_ || step.action == PersonaAction::kDisconnect;
  // A user who saves a pair cancels a disconnection that is still in progress.
  if (step.action == PersonaAction::kEdit && disconnected_ && attempted_.contains("consent")) {
    possible("consent").insert("yes");
  }
  for (const auto& [field, value] : effects_of(step)) {
    possible(field).insert(value);
    attempted_[field].insert(value);
  }
}

void SettingsOracle::confirmed(const PersonaStep& step) {
  for (const auto& [field, value] : effects_of(step)) possible(field) = {value};
}

bool SettingsOracle::needs_excuse(const ListedUser& user) const {
  SettingsOracle strict = *this;
  strict.data_lost_ = false;
  return !strict.wrong(user).empty();
}

std::string SettingsOracle::wrong(const ListedUser& user) const {
  std::map<std::string, std::string> listed;
  for (const auto& [field, values] : possible_) listed[field] = "";
  listed["consent"] = user.connected() ? "yes" : "";
  listed["paused"] = user.state == "paused" ? "yes" : "";
  // The listing does not show whether a pending user is paused.
  if (user.state == "pending") listed.erase("paused");
  for (const auto& [emoji, pair] : user.pairs) {
    listed[emoji + " name"] = pair.look[0];
    listed[emoji + " photo"] = pair.look[1];
    if (pair.picture_state == "failed") listed.erase(emoji + " photo");
  }
  const auto& allowed = data_lost_ ? attempted_ : possible_;
  for (const auto& [field, value] : listed) {
    const auto values = allowed.find(field);
    // A disconnection ends in the background, and then deletes what was added in the meantime.
    if (value.empty() && (values == allowed.end() || disconnected_ || data_lost_)) continue;
    if (values != allowed.end() && values->second.contains(value)) continue;
    return std::string("has \"").append(value).append("\" as ").append(field);
  }
  return "";
}

}  // namespace simulation
