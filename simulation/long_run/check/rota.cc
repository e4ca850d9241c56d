#include "simulation/long_run/check/rota.h"

#include <algorithm>
#include <iterator>

#include "simulation/long_run/story/calendar.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {

void Rota::read_shifts() {
  shifts_.clear();
  boundaries_ = {ledger_.changed_at};
  const std::string range =
      "?from=" + instant_text(peer_.now()) + "&to=" + instant_text(ledger_.story.length + 1h);
  std::set<std::string> names = ledger_.staff.schedules;
  for (const auto& [name, policy] : ledger_.staff.policies) {
    for (const Step& step : policy.steps)
      names.insert(step.schedules.begin(), step.schedules.end());
  }
  for (const std::string& name : names) {
    const std::string path = "/api/v1/schedules/" + name.substr(0, name.find('/')) + range;
    const nlohmann::json body =
        peer_.call("GET", path + (name.ends_with(kNextOf) ? "&next=true" : "")).body();
    for (const nlohmann::json& one : slack::child(body, "shifts")) {
      Shift shift{parse_instant(one.at("start")).value(), parse_instant(one.at("end")).value(), {}};
      for (const nlohmann::json& id : one.at("people"))
        shift.people.push_back(ledger_.staff.name_with_id(id));
      boundaries_.insert(shift.end);
      if (shift.start > peer_.now()) boundaries_.insert(shift.start);
      shifts_[name].push_back(std::move(shift));
    }
  }
  for (const auto& [name, responder] : ledger_.staff.responders) {
    boundaries_.insert(responder.leaves_at);
    for (const Absence& one : absences_of(name)) boundaries_.insert({one.start, one.end});
  }
}

std::vector<Absence> Rota::absences_of(const std::string& name) const {
  const auto listed = ledger_.staff.responders.find(name);
  if (listed == ledger_.staff.responders.end()) return {};
  std::vector<Absence> all = listed->second.absences;
  if (const auto own = ledger_.known.absences.find(name); own != ledger_.known.absences.end())
    all.insert(all.end(), own->second.begin(), own->second.end());
  return all;
}

bool Rota::is_away(const std::string& name, Time at) const {
  return std::ranges::any_of(absences_of(name),
                             [&](const Absence& one) { return one.start <= at && at < one.end; });
}

bool Rota::is_spared(const std::string& name) const {
  const auto took = ledger_.known.took_shift_at.find(name);
  return std::ranges::any_of(absences_of(name), [&](const Absence& one) {
    const Time entered = one.id.empty() ? kLongAgo : one.start;
    return one.start <= peer_.now() && peer_.now() < one.end &&
           (took == ledger_.known.took_shift_at.end() || took->second < entered);
  });
}

void Rota::update() {
  if (peer_.is_running() && std::exchange(read_for_, ledger_.changed_at) != ledger_.changed_at)
    read_shifts();
  if (boundaries_.empty() || *boundaries_.begin() > peer_.now()) return;
  const auto next = boundaries_.upper_bound(peer_.now());
  changed_at_ = *std::prev(next);
  boundaries_.erase(boundaries_.begin(), next);
  duties_.clear();
}

std::set<std::string> Rota::on_call(const std::string& schedule, Time from, Time to) const {
  std::set<std::string> people;
  const auto found = shifts_.find(schedule);
  if (found == shifts_.end()) return people;
  for (const Shift& shift : found->second) {
    if (shift.start <= to && from < shift.end)
      people.insert(shift.people.begin(), shift.people.end());
  }
  return people;
}

bool Rota::has_empty_place(Time at) const {
  return std::ranges::any_of(shifts_,
                             [&](const auto& one) { return on_call(one.first, at, at).empty(); });
}

std::set<std::string> Rota::named_by(const Step& step, Time from, Time to) const {
  std::set<std::string> named(step.responders.begin(), step.responders.end());
  for (const std::string& schedule : step.schedules) named.merge(on_call(schedule, from, to));
  std::erase_if(named,
                [&](const std::string& one) { return ledger_.staff.leaves_at(one) <= from; });
  return named;
}

std::set<std::string> Rota::named_by(const std::string& policy, Time from, Time to) const {
  std::set<std::string> named;
  if (const Policy* found = ledger_.staff.policy(policy)) {
    for (const Step& step : found->steps) named.merge(named_by(step, from, to));
  }
  return named;
}

// Whoever a schedule shows is present. A room beside people is only told.
std::set<std::string> Rota::rung_by(const Step& step, Absent absent) const {
  const Time now = peer_.now();
  const std::set<std::string> shown = named_by(Step{.schedules = step.schedules}, now, now);
  std::set<std::string> rung = named_by(step, now, now);
  std::erase_if(rung, [&](const std::string& name) {
    return ledger_.staff.responders.at(name).contacts.empty() ||
           (absent == Absent::kExcused && is_away(name, now) && !shown.contains(name)) ||
           (name.starts_with("room/") && step.responders.size() + step.schedules.size() > 1);
  });
  return rung;
}

std::set<std::string> Rota::present_in(const std::string& policy) const {
  std::set<std::string> present;
  if (const Policy* found = ledger_.staff.policy(policy)) {
    for (const Step& step : found->steps) present.merge(rung_by(step, Absent::kExcused));
  }
  std::erase_if(present, [](const std::string& name) { return name.starts_with("room/"); });
  return present;
}

std::vector<Duty> Rota::first_step(const std::string& policy) const {
  std::vector<Duty> duties;
  const Policy* found = ledger_.staff.policy(policy);
  if (found == nullptr) return duties;
  const Step& step = found->steps.front();
  for (const std::string& name : rung_by(step, Absent::kExcused)) {
    if (duties.empty() || !step.takes_turns)
      duties.push_back({step.takes_turns ? "step 1 of " + policy : name, {}});
    duties.back().contacts.append_range(ledger_.staff.responders.at(name).contacts);
  }
  return duties;
}

const std::vector<Duty>& Rota::duties(const std::string& policy, bool by_step, Absent absent) {
  const auto [cached, is_new] = duties_.try_emplace({policy, by_step, absent});
  std::vector<Duty>& duties = cached->second;
  const Policy* found = ledger_.staff.policy(policy);
  if (!is_new || found == nullptr) return duties;
  if (present_in(policy).empty() && present_in(ledger_.intent.fallback).empty())
    absent = Absent::kIncluded;
  for (std::size_t i = 0; i < found->steps.size(); ++i) {
    const Step& step = found->steps[i];
    Duty shared{"step " + std::to_string(i + 1) + " of " + policy, {}};
    for (const std::string& name : rung_by(step, absent)) {
      for (const Contact& contact : ledger_.staff.responders.at(name).contacts) {
        shared.contacts.push_back(contact);
        if (!by_step && !step.takes_turns)
          duties.push_back({name + (" by " + contact.provider), {contact}});
      }
    }
    if ((by_step || step.takes_turns) && !shared.contacts.empty())
      duties.push_back(std::move(shared));
  }
  return duties;
}

}  // namespace simulation::long_run
