#include "slack/domain/changes/running_turn.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/shown_time.h"

namespace slack::changes {
namespace {

using Participants = std::vector<oncall::People>;

const Participants& participants_at(const oncall::Layer& layer, crdt::WallTime time) {
  const auto coming = std::ranges::upper_bound(layer.edits, time, {}, &oncall::RotationEdit::at);
  return coming == layer.edits.begin() ? layer.participants : coming[-1].participants;
}

// Writes it as a file would.
std::string rotation_edit_text(users::PeopleList& people, const oncall::RotationEdit& edit) {
  nlohmann::json turns = nlohmann::json::array();
  for (const oncall::People& turn : edit.participants) {
    nlohmann::json names;  // Null for nobody.
    for (const std::string& user : turn) names.push_back(people.entry_of(user));
    turns.push_back(turn.size() == 1 ? names.front() : names);
  }
  return crdt::concat(R"({"at": ")", timestamp_text(edit.at), R"(", "participants": )",
                      json_text(turns), "}");
}

// One schedule before and after the change. Both use the ids that people have afterwards.
struct ScheduleChange {
  oncall::OnCallSetup& setup;
  oncall::Schedule before;
  oncall::Schedule after;
  crdt::WallTime now = setup.peer().now;

  struct Difference {
    std::string what;
    oncall::CurrentShift was;
    oncall::CurrentShift is;
  };

  [[nodiscard]] oncall::CurrentShift shift_in(const oncall::Schedule& schedule) const {
    return shift_at(schedule, setup.peer().utc_offset, now);
  }

  // A turn also runs under an override, and outside its layer's hours.
  [[nodiscard]] oncall::CurrentShift turn_in(const oncall::Schedule& schedule,
                                             std::size_t index) const {
    oncall::Layer layer = schedule.layers[index];
    if (!layer.skip_idle_turns) layer.restrictions.clear();
    layer.with_previous = false;
    return shift_in(
        {.zone = schedule.zone, .layers = {std::move(layer)}, .deactivated = schedule.deactivated});
  }

  [[nodiscard]] std::optional<Difference> difference_to(const oncall::Schedule& changed) const {
    std::vector<Difference> all{{"who is on call now", shift_in(before), shift_in(changed)}};
    for (std::size_t i = 0; i < std::min(before.layers.size(), changed.layers.size()); ++i) {
      if (before.layers[i].start != changed.layers[i].start) continue;
      all.push_back({"whose turn it is in layers[" + std::to_string(i) + ']', turn_in(before, i),
                     turn_in(changed, i)});
    }
    const auto found = std::ranges::find_if(all, [](const Difference& one) {
      return !std::ranges::is_permutation(one.was.people, one.is.people);
    });
    return found == all.end() ? std::nullopt : std::optional(*found);
  }

  // Returns how to make the new participants apply from `at`, or "" if that is no remedy.
  [[nodiscard]] std::string remedy_at(crdt::WallTime at) const {
    oncall::Schedule edited = after;
    std::vector<std::string> entries;
    for (std::size_t i = 0; i < std::min(before.layers.size(), after.layers.size()); ++i) {
      oncall::Layer& layer = edited.layers[i];
      const oncall::RotationEdit edit{at, participants_at(layer, now)};
      layer.participants = before.layers[i].participants;
      layer.edits = before.layers[i].edits;
      if (edit.participants != participants_at(layer, now))
        layer.edits.insert(std::ranges::upper_bound(layer.edits, at, {}, &oncall::RotationEdit::at),
                           edit);
      // The file can also lack those that the console has stored.
      std::vector<std::string> missing;
      for (const oncall::RotationEdit& one : layer.edits) {
        if (!std::ranges::contains(after.layers[i].edits, one))
          missing.push_back(rotation_edit_text(setup.people(), one));
      }
      if (!missing.empty())
        entries.push_back(
            crdt::concat(comma_list(missing), " to layers[", std::to_string(i), "].edits"));
    }
    if (entries.empty() || difference_to(edited)) return "";
    return "; to keep the running turn, leave `participants` and `edits` as they were, and add " +
           comma_list(entries);
  }

  [[nodiscard]] std::string names_of(const oncall::People& people) const {
    const auto label = [&](const std::string& user) { return setup.label(user); };
    return people.empty() ? "nobody" : comma_list(people, label);
  }

  [[nodiscard]] std::string text_of(const Difference& difference) const {
    const auto& [what, was, is] = difference;
    std::string remedy = remedy_at(std::chrono::floor<std::chrono::seconds>(now));
    // An edit that removes the person on call must wait for the end of their turn.
    if (remedy.empty() && was.until) remedy = remedy_at(*was.until);
    return crdt::concat("this changes ", what, ", from ", names_of(was.people), " to ",
                        names_of(is.people), is.until ? " until " + absolute_time(*is.until) : "",
                        remedy);
  }
};

}  // namespace

void add_on_call_changes(work::Steps& steps, Proposal& proposal, std::vector<std::string>& texts) {
  if (member(proposal.file, "schedules") == nullptr && member(proposal.file, "people") == nullptr)
    return;
  oncall::OnCallSetup& setup = proposal.after;
  setup.reader().visit_concerned(steps, oncall::kScheduleKeys, [&](const std::string& name) {
    const EntryId entry{oncall::kScheduleKeys, name};
    auto before = proposal.before.schedule(proposal.before_renames(entry).name);
    auto after = setup.schedule(name);
    if (!before || !after) return;
    // Someone who gains or loses a Slack account gets another id.
    before->rename_people([&](const std::string& user) {
      return setup.people().id_of(proposal.before.people().entry_of(user));
    });
    const ScheduleChange change{setup, *std::move(before), *std::move(after)};
    if (const auto difference = change.difference_to(change.after))
      texts.push_back(entry.path() + ": " + change.text_of(*difference));
  });
}

}  // namespace slack::changes
