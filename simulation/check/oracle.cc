#include "simulation/check/oracle.h"

#include <algorithm>
#include <charconv>

#include "crdt/types/idempotency.h"
#include "simulation/check/requested_writes.h"
#include "simulation/check/task_paths.h"
#include "simulation/plan/incidents.h"
#include "slack/fake/workspace.h"
#include "slack/incident/grammar/grammar.h"
#include "slack/incident/model/tasks.h"
#include "slack/incident/vocabulary/status_set.h"

namespace simulation {
namespace {

// In the answer about two changes within one second, this precedes the value that won.
constexpr std::string_view kTie = " in the same second. Kept: ";

// Returns 12 for "*3 tasks* of 12".
std::optional<std::size_t> tasks_known(std::string_view body) {
  for (const std::string_view before : {"task* of ", "tasks* of "}) {
    const std::size_t at = body.find(before);
    if (at == std::string_view::npos) continue;
    const std::string_view digits = body.substr(at + before.size());
    std::size_t count = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), count);
    return count;
  }
  return std::nullopt;
}

// Returns 7 for "7 !done", "done 7" and "7: text".
std::optional<std::uint32_t> bare_number(const std::string& text) {
  const auto command = slack::incident::parse(text).front();
  slack::incident::TaskRef ref;
  if (const auto* update = std::get_if<slack::incident::Update>(&command))
    ref = update->tasks.front();
  const auto* finish = std::get_if<slack::incident::TaskAction>(&command);
  if (finish != nullptr && finish->tasks.size() == 1) ref = finish->tasks.front();
  return ref.number > 0 && ref.suffix == 0 ? std::optional(ref.number) : std::nullopt;
}

}  // namespace

Oracle::Oracle(const Plan& plan, Coverage& coverage, Verdict& verdict)
    : plan_(plan), coverage_(coverage), verdict_(verdict) {
  std::set<std::string> texts;
  for (std::size_t i = 0; i < plan.commands.size(); ++i) {
    const Command& command = plan.commands[i];
    by_request_.emplace(slack::fake::SlackWorkspace::request_id(command.trigger), i);
    for (const RequestedWrite& field : requested_writes(command)) {
      if (!field.path_end.ends_with("/text")) continue;
      const bool fresh = texts.insert(field.value).second;
      if (fresh && command.text.starts_with("add ")) created_.insert(field.value);
      if (!fresh) created_.erase(field.value);
    }
  }
}

void Oracle::fail(Time at, std::string property, std::string detail) {
  verdict_.fail({"safety", std::move(property), std::move(detail), at});
}

// --- Requests and answers ---

Oracle::Expectation Oracle::sent(std::size_t index, NodeIndex node, std::uint64_t store_generation,
                                 std::int64_t signed_second) {
  const Command& command = plan_.commands[index];
  auto& signed_at = signed_at_[slack::fake::SlackWorkspace::request_id(command.trigger)];
  const bool first = signed_at.empty();
  signed_at.insert(signed_second);
  ShownTasks& shown = shown_[{node, command.channel}];
  if (shown.store_generation != store_generation) shown = ShownTasks{store_generation, 0, 0, {}};
  return {store_generation, std::max(shown.added, shown.tasks_max), shown.numbers, first, false};
}

std::optional<std::uint32_t> Oracle::ambiguous_number(std::size_t index) const {
  const Command& command = plan_.commands[index];
  const auto number = bare_number(command.text);
  if (!number) return std::nullopt;
  const auto found = numbered_.find({command.channel, *number});
  return found != numbered_.end() && found->second > 1 ? number : std::nullopt;
}

void Oracle::answered(Time at, std::size_t index, NodeIndex node, std::uint64_t store_generation,
                      const Expectation& expectation, std::string_view body, const StoredAt& kept) {
  const Command& command = plan_.commands[index];
  if (is_forgotten(index)) return;
  check_tie(at, index, body);
  check_clarification(at, index, body);
  const auto known = tasks_known(body);
  const bool same_store = expectation.store_generation == store_generation;
  const auto where = [&] {
    return " in " + command.channel + " on " + letter_of(node) + ", asked \"" + command.text + '"';
  };
  if (known && same_store && *known < expectation.tasks) {
    fail(at, "a peer shows again what it has shown",
         std::to_string(*known) + " tasks" + where() + ", after " +
             std::to_string(expectation.tasks));
  }
  for (const std::uint32_t number : same_store ? expectation.numbers : std::set<std::uint32_t>{}) {
    const std::string denial = "There is no task #" + std::to_string(number) + " in";
    if (body.find(denial) == std::string_view::npos) continue;
    fail(at, "a peer shows again what it has shown", "no task " + std::to_string(number) + where());
  }
  ShownTasks& shown = shown_[{node, command.channel}];
  if (same_store && shown.store_generation == store_generation && known) {
    shown.tasks_max = std::max(shown.tasks_max, *known);
  }
  const bool changed = command.board_age ? kept.here
                                         : slack::fake::SlackWorkspace::classify_reply(200, body) ==
                                               slack::fake::Answer::kChanged;
  if (!changed) return;
  compare_answers(index, node, store_generation, body);
  const bool first = acknowledged_.try_emplace(index, at, node).second;
  const auto label = slack::fake::SlackWorkspace::added_label(body);
  if (same_store) check_answer(at, index, node, expectation, kept);
  if (label && labels_.try_emplace(index, *label).second) {
    if (const auto number = label_number(*label)) ++numbered_[{command.channel, *number}];
  }
  if (!label || !same_store || shown.store_generation != store_generation) return;
  if (first) ++shown.added;
  if (const auto number = label_number(*label)) shown.numbers.insert(*number);
}

// Notes a retry whose answer differs, unless the answer has the partition warning.
// check_acknowledged() excuses the difference if two nodes handled the request.
void Oracle::compare_answers(std::size_t index, NodeIndex node, std::uint64_t store_generation,
                             std::string_view body) {
  if (body.find("Some peers are out of reach") != std::string_view::npos) return;
  const FirstAnswer given{store_generation, std::string(body)};
  FirstAnswer& before = first_answers_.try_emplace({index, node}, given).first->second;
  if (before.first != store_generation) before = given;
  if (before == given) return;
  changed_answers_.try_emplace(index,
                               " was answered " + before.second + " and then " + given.second);
}

// A change may lose a tie only to a change that was requested later.
void Oracle::check_tie(Time at, std::size_t index, std::string_view body) {
  const std::size_t tie = body.find(kTie);
  if (tie == std::string_view::npos) return;
  const std::string_view kept = body.substr(tie + kTie.size());
  if (kept.starts_with("<@")) return;  // For assignees, the answer does not name the requester.
  const std::vector<RequestedWrite> asked = requested_writes(plan_.commands[index]);
  const bool own = std::any_of(asked.begin(), asked.end(), [&](const RequestedWrite& field) {
    constexpr std::size_t kPrefixMax = 4;  // "!" or an opening quote.
    return kept.substr(0, field.value.size() + kPrefixMax).find(field.value) != kept.npos;
  });
  if (own) return;
  fail(at, "of two changes in one second the one that came last stands",
       description_of(plan_.commands[index]) + " was answered " + std::string(body));
}

// A question about an ambiguous number has buttons, and none of them repeats the command.
void Oracle::check_clarification(Time at, std::size_t index, std::string_view body) {
  const Command& command = plan_.commands[index];
  const bool needs_clarification = body.find("tasks are numbered") != std::string_view::npos;
  if (!needs_clarification) return;
  const auto offers = slack::fake::SlackWorkspace::offered_commands(body);
  const auto typed = slack::incident::parse(command.text);
  const auto repeats = [&](const std::string& offer) {
    return slack::incident::parse(offer) == typed;
  };
  if (!offers.empty() && std::ranges::none_of(offers, repeats)) return;
  fail(at, "what is offered leads on",
       description_of(command) + " was answered " + std::string(body));
}

void Oracle::check_answer(Time at, std::size_t index, NodeIndex node,
                          const Expectation& expectation, const StoredAt& kept) {
  const std::string what = description_of(plan_.commands[index]);
  if (!kept.here) fail(at, "nothing is answered before it is stored", what);
  if (kept.missing) {
    fail(at, "a change answered at once is on every peer",
         what + ", and " + letter_of(*kept.missing) + " does not have it");
  }
  if (!expectation.needs_clarification) return;
  fail(at, "of two tasks with one number Muster asks which",
       what + ", and " + letter_of(node) + " changed one of them");
}

void Oracle::propagated_late(Time at, std::size_t command, NodeIndex node) {
  if (is_forgotten(command)) return;
  fail(at, "in calm a change is soon on every peer",
       description_of(plan_.commands[command]) + ", and " + letter_of(node) +
           " still does not have it");
}

void Oracle::conflict_unresolved(Time at, std::size_t command, NodeIndex node) {
  if (is_forgotten(command)) return;
  fail(at, "who sets a contested value settles it",
       description_of(plan_.commands[command]) + ", and " + letter_of(node) + " left it contested");
}

void Oracle::pressed(std::size_t command, slack::incident::Seen seen) {
  pressed_.emplace(command, std::move(seen));
}

void Oracle::press_unexplained(Time at, std::size_t command, NodeIndex node) {
  if (is_forgotten(command)) return;
  fail(at, "who presses a button in vain is told why",
       description_of(plan_.commands[command]) + ", and " + letter_of(node) + " said nothing");
}

// --- Stores ---

void Oracle::check_store(Time at, NodeIndex node, const StoreView& view, std::uint64_t replicas) {
  for (const auto& [key, document] : view.documents) {
    const std::string where = " in " + key + " on " + letter_of(node);
    if (!is_of_incident_workload(key)) check_tasks(at, key, where, document);
    if (!dots_reused_) check_dots(at, key, document);
    if (!dots_reused_ && document.version.entries().size() > replicas) {
      verdict_.fail({"bounds", "a vector has at most an entry for each Replica",
                     std::to_string(document.version.entries().size()) + where, at});
    }
  }
  check_timeline(at, std::string(" on ") + letter_of(node), view);
}

void Oracle::check_tasks(Time at, const std::string& key, const std::string& where,
                         const DocumentView& document) {
  // A write that is concurrent with `forget` stays in the store, invisible, until the next purge.
  const bool may_be_partial = dots_reused_ || is_forgotten(key);
  std::set<std::string_view> halves;
  std::map<std::string_view, std::string_view> texts;
  Labels labels;
  const auto end = document.leaves.lower_bound(kPastTaskPaths);
  for (auto leaf = document.leaves.lower_bound(kTaskPaths); leaf != end; ++leaf) {
    const std::string_view path = leaf->first;
    const std::string_view id = task_in(path);
    if (!may_be_partial && !document.leaves.contains(slack::incident::existence_path(id))) {
      fail(at, "no half task", "task " + std::string(id) + " has no core" + where);
    }
    if (leaf->second.size() > document.version.entries().size()) {
      verdict_.fail(
          {"bounds", "a path has at most a value for each writer", std::string(path) + where, at});
    }
    if (path.ends_with("/core")) {
      for (const crdt::Leaf& header : leaf->second)
        check_label(at, where, id, header.value, labels);
    }
    if (!path.ends_with("/text")) continue;
    for (const crdt::Leaf& text : leaf->second) {
      const auto [held, fresh] = texts.try_emplace(text.value, id);
      if (fresh || held->second == id) continue;
      if (created_.contains(text.value)) {
        fail(at, "nothing is done twice", "\"" + text.value + "\" is two tasks" + where);
      } else {
        coverage_.reach(Mark::kBareNumberChangedTwoTasks);  // See the known limits.
      }
    }
  }
}

// Unless a store was lost, each number and suffix belong to one task.
void Oracle::check_label(Time at, const std::string& where, std::string_view id,
                         std::string_view value, Labels& labels) {
  const auto header = slack::incident::decode_task_header(value);
  if (!header || any_loss_ || suffix_shared_) return;
  const auto [held, fresh] = labels.try_emplace({header->number, header->suffix}, id);
  if (fresh || held->second == id) return;
  fail(at, "a label is one task's",
       "#" + std::to_string(header->number) + header->suffix + " is two tasks" + where);
}

void Oracle::check_dots(Time at, const std::string& key, const DocumentView& document) {
  for (const auto& [path, siblings] : document.leaves) {
    for (const crdt::Leaf& leaf : siblings) {
      const auto [held, fresh] = dots_.try_emplace({key, leaf.dot}, leaf);
      if (fresh || held->second == leaf) continue;
      fail(at, "every dot is unique", describe_value("one dot is " + held->second.path, path, key));
    }
  }
}

void Oracle::check_timeline(Time at, const std::string& where, const StoreView& view) {
  // A request in a new channel can also be applied to a second incident, which is merged later.
  for (const auto& [request, count] : view.timeline_counts("tchannel/T1/CNEW")) {
    const auto signed_at = signed_at_.find(request);
    // Known limit: a request that both sides of a partition handled has a record for each
    // signature.
    const std::size_t most = signed_at == signed_at_.end() ? 0 : signed_at->second.size();
    if (count <= most) continue;
    fail(at, "nothing is done twice",
         std::to_string(count) + " timeline records of one request that was signed " +
             std::to_string(most) + " times" + where);
  }
}

}  // namespace simulation
