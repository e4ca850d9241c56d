#include "slack/workspace/persona/model/problems.h"

#include <algorithm>
#include <set>
#include <span>

#include "slack/runtime/feature/route.h"

namespace slack::persona {
namespace {

Problem refusal_problem(const std::string& topic, const Refusal& refusal) {
  std::string action = "change your profile photo";
  if (topic == kReadTopic) action = "let Muster read your profile";
  if (topic == kHalfTopics[kName])
    action = "change your display name to \"" + refusal.content + '"';
  const bool access = refusal.error == "invalid_auth" || refusal.error == "missing_scope";
  const char* advice = access ? "Please connect your profile again."
                              : "Check your pairs with /persona, or ask a workspace admin whether "
                                "profile changes are allowed.";
  if (refusal.restores && !access)
    advice = "Muster keeps your own name and photo, and will try again.";
  return {access ? "access" : topic,
          access ? std::to_string(refusal.granted.time_since_epoch().count()) : refusal.error,
          "Slack refused to " + action + " (" + refusal.error + "). " + advice, access};
}

Problem import_problem(const std::string& emoji, const PictureImport& failed) {
  return {emoji, failed.request,
          "The new picture for " + emoji + " cannot be used: " + failed.error +
              ". To choose another one, type /persona edit " + emoji};
}

std::string pair_state_text(const User& user, const std::string& emoji) {
  const auto pair = user.pairs.find(emoji);
  if (pair == user.pairs.end()) return " You have no pair for " + emoji + '.';
  const std::string& name = pair->second.name;
  return " You have a pair for " + emoji + (name.empty() ? "" : " with the name \"" + name + '"') +
         '.';
}

}  // namespace

std::vector<Problem> profile_problems(const User& user, const ProfilePlan& plan) {
  std::vector<Problem> problems;
  for (const auto& [topic, refusal] : user.refusals) {
    const Problem problem = refusal_problem(topic, refusal);
    const auto same_topic = [&](const Problem& other) { return other.topic == problem.topic; };
    if (std::ranges::none_of(problems, same_topic)) problems.push_back(problem);
  }
  if (user.mode == Mode::kDisconnecting && !user.disconnection.anyway && !user.refusals.empty() &&
      shows_persona(user.history)) {
    problems.push_back(
        {"disconnection", "",
         "Muster will finish disconnecting when it has restored your profile. To delete your data "
         "and token without that, type /persona disconnect anyway"});
  }
  if (!plan.photo_error.empty()) {
    problems.push_back(
        {"copy", plan.state.halves[kPhoto].own,
         "Muster left your photo unchanged because it could not save a copy of it: " +
             plan.photo_error + ". It will try again when your status changes."});
  }
  return problems;
}

std::vector<Problem> picture_problems(const User& user) {
  std::vector<Problem> problems;
  for (const auto& [emoji, pair] : user.pairs) {
    if (!pair.incoming || pair.incoming->error.empty() ||
        pair.incoming->origin == PictureOrigin::kOperator)
      continue;
    problems.push_back(import_problem(emoji, *pair.incoming));
  }
  return problems;
}

std::vector<Problem> emoji_problems(const User& user) {
  std::vector<Problem> problems;
  for (const auto& [emoji, check] : user.emoji_checks) {
    const std::string warning = user.emoji_warning(emoji);
    if (warning.empty() || check.request.empty()) continue;
    problems.push_back({"emoji" + emoji, check.request,
                        std::string("Your pair is saved, but ")
                            .append(warning)
                            .append(". To change it, type /persona edit ")
                            .append(emoji)});
  }
  return problems;
}

std::vector<Problem> crossing_problems(const User& user, const Decisions& all) {
  constexpr std::size_t kNamedMax = 6;
  std::map<std::string, Problem> latest;  // By topic.
  for (const Decisions& crossed : find_crossings(all)) {
    std::string text(kCrossedHeading);
    std::set<std::string> emoji;
    for (const Decision& one : std::span(crossed).last(std::min(crossed.size(), kNamedMax))) {
      text += crdt::concat("\n• You ", one.text, ".");
      emoji.insert(one.subjects.begin(), one.subjects.end());
    }
    text += "\nNow:";
    if (user.mode == Mode::kDisconnecting) {
      text += " Muster is disconnecting you, and deletes all your pairs.";
    } else {
      for (const std::string& one : emoji) text += pair_state_text(user, one);
    }
    const Decision& last = crossed.back();
    const std::string topic = "crossed" + (last.subjects.empty() ? "" : last.subjects.front());
    latest[topic] = {topic, std::to_string(last.id), text + " To change that, type /persona"};
  }
  std::vector<Problem> problems;
  problems.reserve(latest.size());
  for (auto& [topic, problem] : latest) problems.push_back(std::move(problem));
  return problems;
}

Problem missing_consent(const User& user) {
  const auto last_grant = user.history.latest().granted.time_since_epoch().count();
  return {"consent", std::to_string(last_grant),
          last_grant == 0
              ? "Muster can change your name and picture to match your status emoji. Type /persona "
                "to see your pairs. Nothing changes until you connect your profile."
              : "Muster no longer has access to your profile, so it can neither apply your pairs "
                "nor restore your own name and photo. Connect it again, or type /persona "
                "disconnect to leave.",
          true};
}

std::string consent_url(const AppSettings& settings, const std::string& installation) {
  if (!settings.oauth()) return {};
  return settings.public_url + std::string(kInstallPath) + "?for=persona" +
         (installation.starts_with('T') ? '&' + form_encode("team", installation) : "");
}

}  // namespace slack::persona
