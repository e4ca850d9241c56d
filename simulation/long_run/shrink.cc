#include "simulation/long_run/shrink.h"

#include <algorithm>
#include <set>
#include <utility>

#include "simulation/long_run/story/names.h"
#include "simulation/long_run/story/rename.h"

namespace simulation::long_run {
namespace {

using nlohmann::json;

constexpr std::chrono::minutes kGapKept{1};

// The removal of a whole entry comes before that of its parts.
void list_parts(const json& value, const json::json_pointer& path,
                std::vector<json::json_pointer>& parts) {
  if (!value.is_structured()) return;
  std::vector<std::string> keys;
  for (const auto& item : value.items()) keys.push_back(item.key());
  std::ranges::reverse(keys);  // So that the indexes of the others stay valid.
  for (const std::string& key : keys) {
    parts.push_back(path / key);
    list_parts(value.at(json::json_pointer() / key), path / key, parts);
  }
}

json without_part(json value, const json::json_pointer& part) {
  json& parent = value.at(part.parent_pointer());
  if (parent.is_array()) parent.erase(std::stoul(part.back()));
  if (parent.is_object()) parent.erase(part.back());
  return value;
}

// A reference to nothing would make another fault, and not a shorter story of this one.
bool has_lost_name(const Story& before, const Story& after) {
  for (const char* section : {"people", "policies", "rooms", "schedules", "services", "teams"}) {
    for (const auto& [name, entry] : before.setup.value(section, json::object_t())) {
      if (after.setup.contains(json::json_pointer() / section / name)) continue;
      const std::string quoted = '"' + name + '"';
      const auto is_in = [&](const json& part) { return part.dump().contains(quoted); };
      const auto is_bound = [&, &own = name](const auto& one) { return one.second.service == own; };
      if (is_in(after.setup) || std::ranges::any_of(after.senders, is_bound) ||
          std::ranges::any_of(after.events, [&](const Event& one) { return is_in(one.value); })) {
        return true;
      }
    }
  }
  return false;
}

// Removes the events that parse_story() would refuse for a name. Returns false if it would refuse a
// sender.
bool drop_unknown_names(Story& story) {
  StoryNames names(story.setup);
  for (Event& event : std::exchange(story.events, {})) {
    if (!names.check(event)) story.events.push_back(std::move(event));
  }
  return std::ranges::none_of(story.senders,
                              [&](const auto& one) { return names.check(one.second).has_value(); });
}

// Does nothing unless the event is an edit.
void add_to_setup(Story& story, const Event& event) {
  if (event.verb == Verb::kApply) story.setup.merge_patch(event.value);
  if (event.verb == Verb::kRename) story.setup = with_renamed(story.setup, event.what, event.with);
}

class StoryShrinker {
 public:
  StoryShrinker(Outcome failed, Promise promise) : best_(std::move(failed)), promise_(promise) {
    cut_after_breach();
  }

  Outcome shrink() {
    keep_what_is_near();
    keep_what_is_recent();
    for (Story before; before != best_.story;) {
      before = best_.story;
      remove_events();
      move_edits_into_setup();
      remove_idle_time(best_.story.events.size());
      remove_unused_problems();
      remove_setup_parts();
    }
    return std::move(best_);
  }

 private:
  [[nodiscard]] const Breach& breach() const { return *best_.first_breach_of(promise_); }

  void cut_after_breach() {
    const Time end = breach().at;
    best_.story.length = std::chrono::ceil<std::chrono::minutes>(end + 1min);
    std::erase_if(best_.story.events, [&](const Event& one) { return one.at > end; });
  }

  bool keeps(Story story) {
    if (!drop_unknown_names(story)) return false;
    if (story == best_.story || ++tries_ > kStoryTriesMax) return false;
    auto outcome = run_story(story, {.stops_at = promise_});
    if (!outcome || outcome->first_breach_of(promise_) == nullptr) return false;
    best_ = *std::move(outcome);
    cut_after_breach();
    return true;
  }

  // Most breaches need only the events of one subject. A run of those is much faster.
  void keep_what_is_near() {
    const std::string problem = breach().problem;
    Story story = best_.story;
    std::erase_if(story.events, [&](const Event& one) {
      return story.problems.contains(one.what) &&
             (problem.empty() || story.problems.at(one.what).key != story.problems.at(problem).key);
    });
    keeps(story);
    remove_unused_problems();
    story = best_.story;
    story.setup.erase("heartbeats");
    keeps(story);
  }

  // Most also need only the last hours, and a run without the weeks before is faster again.
  void keep_what_is_recent() {
    for (const Duration kept : std::initializer_list<Duration>{3h, 30h, 100h}) {
      Story story = best_.story;
      const Time since = story.length - kept;
      for (const Event& event : std::exchange(story.events, {})) {
        event.at < since ? add_to_setup(story, event) : story.events.push_back(event);
      }
      if (keeps(story)) break;
    }
    remove_idle_time(1);
  }

  void remove_events() {
    for (std::size_t size = std::max<std::size_t>(1, best_.story.events.size() / 2); size > 0;
         size /= 2) {
      for (std::size_t at = 0; at < best_.story.events.size();) {
        Story story = best_.story;
        const auto first = story.events.begin() + static_cast<std::ptrdiff_t>(at);
        story.events.erase(
            first, first + static_cast<std::ptrdiff_t>(std::min(size, story.events.size() - at)));
        if (!keeps(story)) at += size;
      }
    }
  }

  void move_edits_into_setup() {
    for (std::size_t i = 0; i < best_.story.events.size();) {
      Story story = best_.story;
      const auto event = story.events.begin() + static_cast<std::ptrdiff_t>(i);
      const bool is_edit = event->verb == Verb::kApply || event->verb == Verb::kRename;
      add_to_setup(story, *event);
      story.events.erase(event);
      if (!is_edit || !keeps(story)) ++i;
    }
  }

  // Before each of the first `count` events. Whole weeks and days keep the shifts and the hours.
  void remove_idle_time(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      for (const Duration unit : std::initializer_list<Duration>{1s, 168h, 24h, 1h}) {
        Story story = best_.story;
        if (i >= story.events.size()) return;
        const Duration gap = story.events[i].at - (i == 0 ? Time() : story.events[i - 1].at);
        const Duration removed = std::max<Duration>(gap - kGapKept, 0s) / unit * unit;
        for (std::size_t j = i; j < story.events.size(); ++j) story.events[j].at -= removed;
        story.length -= removed;
        keeps(story);
      }
    }
  }

  void remove_unused_problems() {
    Story story = best_.story;
    std::set<std::string> used{breach().problem};
    for (const Event& event : story.events) used.insert(event.what);
    std::erase_if(story.problems, [&](const auto& one) { return !used.contains(one.first); });
    for (const auto& [name, problem] : story.problems) used.insert(problem.sender);
    std::erase_if(story.senders, [&](const auto& one) { return !used.contains(one.first); });
    keeps(story);
  }

  void remove_setup_parts() {
    Story plain = best_.story;
    plain.has_slack = false;
    for (json& person : plain.setup["people"]) person.erase("slack");
    if (best_.story.has_slack) keeps(plain);
    std::vector<json::json_pointer> parts;
    list_parts(best_.story.setup, json::json_pointer(), parts);
    std::string removed = "?";
    for (const json::json_pointer& part : parts) {
      if (part.to_string().starts_with(removed)) continue;
      Story story = best_.story;
      story.setup = without_part(story.setup, part);
      if (!has_lost_name(best_.story, story) && keeps(story)) removed = part.to_string() + '/';
    }
  }

  Outcome best_;
  Promise promise_;
  std::uint64_t tries_ = 0;
};

}  // namespace

Outcome shrink_story(Outcome failed, Promise promise) {
  return StoryShrinker(std::move(failed), promise).shrink();
}

}  // namespace simulation::long_run
