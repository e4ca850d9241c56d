#include "simulation/run/persona_workload.h"

#include <nlohmann/json.hpp>

#include "simulation/check/persona_stores.h"
#include "simulation/plan/personas.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/sha256.h"
#include "slack/workspace/persona/model/picture_document.h"

namespace simulation {

PersonaWorkload::PersonaWorkload(const Plan& plan, Cluster& cluster, Scheduler& scheduler,
                                 Coverage& coverage)
    : plan_(plan),
      cluster_(cluster),
      scheduler_(scheduler),
      coverage_(coverage),
      slack_(cluster.api().slack()),
      client_(cluster, scheduler),
      courier_(plan.options, client_, scheduler, coverage) {}

void PersonaWorkload::schedule() {
  if (plan_.options.personas == 0) return;
  slack_.setup().token_lifetime =
      std::chrono::ceil<std::chrono::seconds>(plan_.options.token_lifetime);
  for (std::uint64_t i = 0; i < plan_.options.personas; ++i) {
    const std::string id = persona_user(i);
    // Some users have no display name, and some have Slack's default avatar.
    const Look original{i % 4 == 3 ? "" : id + "-own", i % 3 == 1 ? "" : id + "-own"};
    add_label(original[1]);
    slack_.users().add({id, original[0], picture_of_label(original[1])});
    members_.emplace(id, Member{{original, coverage_}});
  }
  cluster_.api().observe([this](const ExecutedCall& sent) { executed(sent); });
  for (const PersonaStep& step : plan_.personas) {
    add_label(step.photo);
    scheduler_.at(step.at, [this, &step] { perform(step); });
  }
}

void PersonaWorkload::add_label(const std::string& label) {
  if (!label.empty()) labels_[slack::sha256_hex(picture_of_label(label))] = label;
}

void PersonaWorkload::perform(const PersonaStep& step) {
  info_of(step.action).is_request ? request(step) : change_profile(step);
}

void PersonaWorkload::change_profile(const PersonaStep& step) {
  slack::fake::Users& users = slack_.users();
  ProfileOracle& profile = members_.at(step.user).profile;
  if (step.action == PersonaAction::kName) {
    users.set_name(now(), step.user, step.name);
    profile.changed_by_hand(scheduler_.now(), 0, step.name, users.at(step.user).emoji);
  } else if (step.action == PersonaAction::kPhoto) {
    users.set_photo(now(), step.user, picture_of_label(step.photo));
    profile.changed_by_hand(scheduler_.now(), 1, step.photo, users.at(step.user).emoji);
  } else if (step.lasts == 0us) {
    users.set_status(now(), step.user, step.emoji);
  } else {
    users.set_status(now(), step.user, step.emoji, now() + step.lasts);
    ++open_;
    scheduler_.at(users.at(step.user).status_expires - kRunBegins, [this] {
      --open_;
      slack_.users().expire(now());
      if (!slack_.events().empty()) coverage_.reach(CoveragePoint::kStatusExpired);
      forward_events();
    });
  }
  forward_events();
}

void PersonaWorkload::request(const PersonaStep& step) {
  Member& member = members_.at(step.user);
  const bool after_all =
      member.started == member.ended && is_current(client_.writer_of(step), step.user);
  member.settings.attempted(step);
  ++open_;
  client_.perform(step, [=, this, &member, number = ++member.started](bool confirmed) {
    --open_;
    ++member.ended;
    if (!confirmed) return;
    if (after_all && member.started == number) member.settings.confirmed(step);
    if (step.action == PersonaAction::kConsent) coverage_.reach(CoveragePoint::kConsentGiven);
    if (step.action == PersonaAction::kEdit) coverage_.reach(CoveragePoint::kPairSavedInModal);
  });
}

// Whether the node has every change to the user's data that any node has.
bool PersonaWorkload::is_current(NodeIndex node, const std::string& user) {
  const std::vector<Outline> own{outline_of(cluster_.machine(node).store())};
  for (NodeIndex other = 0; other < cluster_.size(); ++other) {
    if (other == node || cluster_.placement().role(other) == MachineRole::kEmpty) continue;
    if (unreplicated_persona_data(outline_of(cluster_.machine(other).store()), own).contains(user))
      return false;
  }
  return true;
}

void PersonaWorkload::forward_events() {
  for (const slack::fake::OutgoingEvent& event : slack_.events().take()) {
    std::function<void()> on_accepted;
    if (members_.contains(event.user)) {
      ProfileOracle& profile = members_.at(event.user).profile;
      const ProfileOracle::Choices choices = profile.unreported();
      const std::string& emoji = slack_.users().at(event.user).emoji;
      if (choices[0] || choices[1]) {
        on_accepted = [&profile, choices, emoji] { profile.reported(choices, emoji); };
      }
    }
    courier_.send(event, on_accepted);
  }
}

void PersonaWorkload::executed(const ExecutedCall& sent) {
  const bool refresh = sent.call.body.contains("refresh_token");
  if (!refresh && sent.call.token.empty()) return forward_events();
  const nlohmann::json response = nlohmann::json::parse(sent.response);
  const std::string token = refresh ? slack::string_at(response, "access_token") : sent.call.token;
  const auto grant = slack_.oauth().authenticate(now(), slack_.bearer(token));
  if (!slack::true_at(response, "ok") || !grant || grant->is_bot()) return forward_events();
  Member& member = members_.at(grant->user);
  const slack::fake::SlackUser& user = slack_.users().at(grant->user);
  const ProfileOracle::Caller caller{sent.from, sent.epoch};
  member.profile.written(caller, sent.sent, {user.name, label_of_picture(user.photo)});
  if (sent.call.method == "users.profile.get" && sent.answered)
    member.profile.read(caller, *sent.answered);
  if (refresh) watch_refresh(sent, member);
  forward_events();
}

// The new token is lost if its response is, or if the caller loses its memory before it commits.
// It is also lost if the caller was removed without hearing of it, because members refuse links
// from a removed peer.
void PersonaWorkload::watch_refresh(const ExecutedCall& sent, Member& member) {
  const bool removed = cluster_.placement().role(sent.from) == MachineRole::kRemoved;
  if (!sent.answered || cluster_.machine(sent.from).process().epoch() != sent.epoch || removed) {
    coverage_.reach(CoveragePoint::kRefreshLost);
    member.token_lost = true;
    member.settings.token_lost();
  } else if (scheduler_.now() <= *sent.answered || cluster_.machine(sent.from).process().busy()) {
    scheduler_.after(50ms, [this, sent, &member] { watch_refresh(sent, member); });
  } else {
    coverage_.reach(CoveragePoint::kTokenRefreshed);
  }
}

void PersonaWorkload::lost(NodeIndex node, const std::vector<Outline>& others) {
  if (members_.empty()) return;
  const auto unreplicated =
      unreplicated_persona_data(outline_of(cluster_.machine(node).store()), others);
  for (auto& [id, member] : members_) {
    if (!unreplicated.contains(id)) continue;
    coverage_.reach(CoveragePoint::kPersonaDataLost);
    member.settings.data_lost();
    member.token_lost = true;
    const auto note_loss = [&user = slack_.users().at(id), &profile = member.profile] {
      profile.records_lost(user.emoji);
    };
    note_loss();
    scheduler_.after(ApiNetwork::kDoneWithin, note_loss);  // The node's calls may be on their way.
  }
}

}  // namespace simulation
