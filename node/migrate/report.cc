#include "node/migrate/report.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"

namespace node::migrate {
namespace {

constexpr std::size_t kNamesShown = 10;
constexpr std::size_t kDifferencesShown = 20;  // For each schedule.

std::string span_text(Interval time) {
  return slack::timestamp_text(time.first) + " to " + slack::timestamp_text(time.second);
}

std::string people_text(const std::set<std::string>& people) {
  return people.empty() ? "nobody" : slack::escape_control(slack::comma_list(people));
}

std::string hours_text(std::chrono::seconds time) {
  const auto hours = std::chrono::floor<std::chrono::hours>(time);
  return (hours.count() > 0 ? std::to_string(hours.count()) + 'h' : "") +
         (time > hours ? crdt::compact_duration(time - hours) : "");
}

std::string differences_text(const Account& account, const std::string& name,
                             const std::vector<Difference>& found) {
  std::chrono::seconds total{0};
  std::string lines;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const Difference& one = found[i];
    total += std::chrono::ceil<std::chrono::seconds>(one.time.second - one.time.first);
    if (i >= kDifferencesShown) continue;
    lines += "  " + span_text(one.time) + ": " + account.product() + " has " +
             people_text(one.theirs) + "; Muster has " + people_text(one.ours) + '\n';
  }
  if (found.size() > kDifferencesShown) {
    lines += "  and " + std::to_string(found.size() - kDifferencesShown) + " more, until " +
             slack::timestamp_text(found.back().time.second) + '\n';
  }
  return "schedules." + name + " differs for " + hours_text(total) + ":\n" + lines;
}

}  // namespace

std::string summary_text(Account& account) {
  std::vector<std::string> counts;
  for (std::size_t section = 0; section < kSectionNames.size(); ++section) {
    const auto count =
        std::ranges::count_if(account.entries(static_cast<Section>(section)),
                              [](const auto& one) { return !one.second.value.is_null(); });
    if (count > 0)
      counts.push_back(std::string(kSectionNames.at(section)) + ": " + std::to_string(count));
  }
  return "Imported from " + account.product() + " (" +
         (counts.empty() ? "nothing" : slack::comma_list(counts)) + ").\n";
}

std::string notes_text(Account& account) {
  std::string text;
  for (const std::string& note : account.notes()) text += "  " + slack::escape_control(note) + '\n';
  for (std::size_t section = 0; section < kSectionNames.size(); ++section) {
    std::map<std::string, std::vector<std::string>> names;  // By note.
    for (const auto& [name, entry] : account.entries(static_cast<Section>(section))) {
      for (const std::string& note : entry.notes) names[note].push_back(name);
    }
    for (auto& [note, all] : names) {
      if (const std::size_t count = all.size(); count > kNamesShown + 1) {
        all.resize(kNamesShown);
        all.push_back("and " + std::to_string(count - kNamesShown) + " more");
      }
      text.append("  ")
          .append(kSectionNames.at(section))
          .append(": ")
          .append(slack::comma_list(all));
      text.append("\n    ").append(slack::escape_control(note)) += '\n';
    }
  }
  return text.empty() ? "" : "\nNot carried over, and marked REVIEW in the file:\n" + text;
}

Verdict compare_schedules(Account& account, const nlohmann::json& schedules) {
  std::string text;
  std::size_t count = 0;
  std::size_t equal = 0;
  for (const auto& [name, entry] : account.entries(Section::kSchedules)) {
    if (!entry.rendering) continue;
    ++count;
    const auto schedule = slack::parse_input(slack::json_text(slack::child(schedules, name)),
                                             slack::oncall::read_schedule);
    if (!schedule || !entry.rendering->is_usable()) {
      text += "schedules." + name + " was not compared, because " +
              (schedule ? account.product() + " returned no shifts for those days.\n"
                        : "it is left out.\n");
      continue;
    }
    if (entry.rendering->range != account.range()) {
      text += "schedules." + name + " was compared only from " + span_text(entry.rendering->range) +
              ", because " + account.product() + " returned no more.\n";
    }
    const std::vector<Difference> found = differences(*schedule, *entry.rendering);
    if (found.empty()) ++equal;
    if (!found.empty()) text += differences_text(account, name, found);
  }
  for (const std::string& id : account.missing_schedules()) {
    ++count;
    text += "The schedule " + slack::quote_typed(id) +
            " was not compared, because the key cannot read it.\n";
  }
  return {'\n' + text + std::to_string(equal) + " of " + std::to_string(count) +
              " schedules have the same people on call as in " + account.product() + ", from " +
              span_text(account.range()) + ".\n",
          equal == count};
}

}  // namespace node::migrate
