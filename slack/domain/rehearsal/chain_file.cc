#include "slack/domain/rehearsal/chain_file.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/rehearsal/addresses.h"

namespace slack::rehearsal {
namespace {

using oncall::Contact;

constexpr std::size_t kCopiedTeamMax = 400;  // A step notifies no more.
// It stands for a schedule that is missing, and fills a step that would have no target.
constexpr const char* kEmptySchedule =
    R"({"layers": [{"start": "2020-01-01", "period": {"weeks": 1}, "participants": [null]}]})";

nlohmann::json interval_json(crdt::WallTime start, crdt::WallTime end) {
  return {{"start", timestamp_text(start)}, {"end", timestamp_text(end)}};
}

}  // namespace

std::string ChainFile::add_person(const std::string& id) {
  if (id.empty() || handles_.contains(id)) return id.empty() ? "" : handles_.at(id);
  if (const PersonId service(id); service.is_pagerduty_service()) {
    std::string name = crdt::concat("pagerduty-", service.name());  // As a scenario calls it.
    chain_.names[name] = crdt::concat("PagerDuty (", service.name(), ")");
    return name;
  }
  std::string handle = setup_.people().entry_of(id);
  if (!is_handle(handle)) {
    handle = to_lower(setup_.label(id));
    std::ranges::replace(handle, ' ', '-');
    const bool is_taken = chain_.names.contains(handle) ||
                          (is_handle(handle) && setup_.lists(PersonId::of_handle(handle)));
    if (!is_handle(handle) || is_taken) handle = to_lower(id);
  }
  chain_.names[handle] = setup_.label(id);
  return handles_[id] = handle;
}

// Such as a call without a sender's number. Whether a peer has the provider at all is rehearsed.
bool ChainFile::has_known_address(const Contact& contact) {
  const AppSettings& settings = setup_.peer().settings;
  return contact.provider->settings_in(settings).url.empty() || is_set_up(settings, contact);
}

// --- Policies ---

nlohmann::json ChainFile::targets_of(const oncall::PolicyStep& step) {
  nlohmann::json targets = nlohmann::json::array();
  for (const std::string& name : step.schedules) {
    const std::string own = oncall::without_next(name);
    targets.push_back({{own == name ? "schedule" : "next", add_schedule(own)}});
  }
  std::vector<std::string> members;
  for (const std::string& id : step.people) {
    const PersonId person(id);
    if (person.is_room()) {
      chain_.file["rooms"][person.name()] = {{"mattermost", "https://rooms.test/room"}};
      targets.push_back({{"room", person.name()}});
    } else if (person.is_pagerduty_service()) {
      add_person(id);
      if (has_known_address(setup_.contacts(id).at(0)))
        targets.push_back({{"pagerduty", person.name()}});
    } else if (step.teams.empty()) {
      targets.push_back({{"person", add_person(id)}});
    } else if (members.size() < kCopiedTeamMax && !std::ranges::contains(members, add_person(id))) {
      members.push_back(add_person(id));
    }
  }
  if (!step.teams.empty()) {
    const std::string team = "team-" + std::to_string(chain_.file["teams"].size() + 1);
    chain_.file["teams"][team] = {{"members", members}};
    targets.push_back({{"team", team}});
  }
  if (targets.empty()) {
    chain_.file["schedules"]["no-schedule"] = nlohmann::json::parse(kEmptySchedule);
    targets.push_back({{"schedule", "no-schedule"}});
  }
  return targets;
}

void ChainFile::add_policy(const std::string& name, const oncall::Policy& policy) {
  nlohmann::json entry;
  for (const oncall::PolicyStep& step : policy.steps) {
    entry["steps"].push_back(
        {{"notify", targets_of(step)}, {"wait", crdt::compact_duration(step.wait)}});
    if (step.takes_turns) entry["steps"].back()["take_turns"] = true;
  }
  if (policy.repeat > 0) entry["repeat"] = policy.repeat;
  if (policy.delay.count() > 0) entry["delay"] = crdt::compact_duration(policy.delay);
  chain_.file["policies"][name] = std::move(entry);
}

// --- Schedules ---

void ChainFile::rename_participants(nlohmann::json& value, bool names_people) {
  if (value.is_string() && names_people) value = add_person(setup_.people().id_of(value));
  if (!value.is_structured()) return;
  for (const auto& item : value.items())
    rename_participants(item.value(), names_people || item.key() == "participants");
}

nlohmann::json ChainFile::overrides_of(oncall::Schedule schedule) {
  nlohmann::json list = nlohmann::json::array();
  std::ranges::stable_sort(schedule.overrides, {}, &oncall::Override::rank);
  for (const oncall::Override& one : schedule.overrides) {
    if (one.end <= range_.first || one.start >= range_.second) continue;
    nlohmann::json& item = list.emplace_back(interval_json(one.start, one.end));
    item["user"] = text_or_null(add_person(one.person));
    if (!one.replaces.empty()) item["replaces"] = add_person(one.replaces);
    if (!one.layer.empty()) item["layer"] = one.layer;
    if (one.adds) item["adds"] = true;
  }
  return list;
}

std::string ChainFile::add_schedule(const std::string& name) {
  std::string present = oncall::present_name(setup_.reader(), oncall::kScheduleKeys, name);
  if (schedules_.contains(present)) return present;
  const auto schedule = setup_.schedule(present);
  nlohmann::json entry = nlohmann::json::parse(kEmptySchedule);
  if (schedule && !schedule->layers.empty()) {
    if (schedules_.empty()) chain_.zone = schedule->zone;
    entry = {{"zone", schedule->zone},
             {"layers", setup_.reader().json(oncall::kScheduleKeys, present).at("layers")},
             {"overrides", overrides_of(*schedule)}};
    rename_participants(entry["layers"], false);
    for (const auto& [id, since] : schedule->deactivated) {
      if (setup_.deactivation_of(id) != since)
        entry["deactivated"][add_person(id)] = timestamp_text(since);
    }
    for (oncall::Schedule variant : {*schedule, schedule->as_planned()}) {
      for (const bool is_of_next : {false, true}) {
        variant.is_of_next = is_of_next;
        for (const oncall::Shift& shift :
             shifts_between(variant, setup_.peer().utc_offset, range_.first, range_.second))
          changes_.insert(shift.start);
      }
    }
    schedules_[present] = *schedule;
  }
  chain_.file["schedules"][present] = std::move(entry);
  return present;
}

// --- People ---

// A file cannot say that someone has taken a shift despite their absence, so that time is left out.
nlohmann::json ChainFile::absences_of(const std::string& id) {
  auto times = oncall::common_times(oncall::times_of(setup_.absences(id)), {range_});
  for (const auto& [start, end] : times) changes_.insert({start, end});
  for (const auto& [name, schedule] : schedules_) {
    if (schedule.away.contains(id)) times = oncall::common_times(times, schedule.times_away(id));
  }
  nlohmann::json list = nlohmann::json::array();
  for (const auto& [start, end] : times) list.push_back(interval_json(start, end));
  return list;
}

std::chrono::seconds ChainFile::finish() {
  const Contact usual_direct{oncall::find_provider(oncall::kDirectMessages)};
  std::chrono::seconds longest{0};
  for (const auto& [id, handle] : handles_) {
    std::vector<Contact> contacts = setup_.contacts(id);
    nlohmann::json& entry = chain_.file["people"][handle];
    if (!std::ranges::contains(contacts, usual_direct.provider, &Contact::provider))
      entry["slack"] = nullptr;
    std::erase_if(contacts, [&](const Contact& one) { return !has_known_address(one); });
    if (contacts.size() > 1) std::erase(contacts, usual_direct);
    std::size_t index = 0;
    for (Contact& one : contacts) {
      if (one.provider != usual_direct.provider)
        one.address = invented_address(*one.provider, handle, ++index);
      longest = std::max(longest, one.after);
    }
    entry["contacts"] = oncall::to_json(contacts);
    entry["away"] = absences_of(id);
    if (const auto since = setup_.deactivation_of(id); since && *since < range_.second) {
      entry["deactivated"] = timestamp_text(std::max(*since, range_.first));
      changes_.insert(*since);
    }
  }
  return longest;
}

}  // namespace slack::rehearsal
