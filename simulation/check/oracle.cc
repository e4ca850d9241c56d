#include "simulation/check/oracle.h"

#include <algorithm>

#include "crdt/types/idempotency.h"
#include "simulation/check/converged_checker.h"
#include "simulation/check/requested_writes.h"
#include "simulation/check/task_paths.h"
#include "simulation/plan/commands.h"
#include "simulation/plan/incidents.h"
#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/vocabulary/status_set.h"
#include "slack/fake/workspace.h"
#include "slack/runtime/feature/documents.h"

namespace simulation {
namespace {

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

// A writer replaces its own earlier value, unless it applies someone's command after healing. It
// does that once for each command. See late_writes.h.
bool are_bounded(const std::vector<crdt::Leaf>& siblings, std::size_t writers,
                 const CommandLog& log) {
  if (siblings.size() <= writers) return true;
  std::set<std::pair<crdt::ReplicaId, crdt::RequestId>> late;
  for (const crdt::Leaf& leaf : siblings) {
    const crdt::RequestId& request = leaf.origin.request;
    const auto is_its_command = [&](const auto& sent) {
      return sent.first.low == request.low && sent.first != request;
    };
    if (std::ranges::any_of(log.signed_at, is_its_command)) late.emplace(leaf.dot.replica, request);
  }
  return siblings.size() <= writers + late.size();
}

}  // namespace

Oracle::Oracle(const Plan& plan, Coverage& coverage, Verdict& verdict,
               const AffectedDocuments& affected)
    : plan_(plan),
      coverage_(coverage),
      verdict_(verdict),
      log_{plan, affected},
      lost_(plan, affected) {
  std::set<std::string> texts;
  for (const Command& command : plan.commands) {
    if (!is_predictable(command)) log_.unpredictable_channels.insert(command.channel);
    for (const RequestedWrite& field : requested_writes(command)) {
      if (!field.path_end.ends_with("/text")) continue;
      const bool fresh = texts.insert(field.value).second;
      if (fresh && command.text.starts_with("add ")) created_.insert(field.value);
      if (!fresh) created_.erase(field.value);
    }
  }
}

void Oracle::fail(Time at, Check check, std::string detail) {
  verdict_.fail({check, std::move(detail), at});
}

// --- Requests and answers ---

Oracle::Expectation Oracle::sent(std::size_t index, NodeIndex node, std::uint64_t store_generation,
                                 std::int64_t signed_second) {
  const Command& command = plan_.commands[index];
  auto& signed_at = log_.signed_at[log_.request_of(index)];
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
  const slack::fake::ReplyFacts reply = slack::fake::read_reply(body);
  const bool same_store = expectation.store_generation == store_generation;
  const bool excuse = !same_store || is_forgotten(index);
  if (reply.tie_winner) check_tie(at, index, *reply.tie_winner, body);
  if (reply.asks_which_task) check_clarification(at, index, body);
  const bool unpredictable = in_unpredictable_channel(index);
  check_reads(at, index, node, expectation, reply, excuse || unpredictable);
  const bool says_changed = reply.kind == slack::fake::ReplyKind::kChanged;
  const bool changed = command.board_age ? kept.here : says_changed || kept.recorded;
  if (changed && !command.board_age) {
    // The store is read only after a first delivery. For a press, it is what defines `changed`.
    static_cast<void>(coverage_.runs_unless(excuse || !expectation.first || !says_changed,
                                            Check::kReplyFollowsCommit));
  }
  if (expectation.needs_clarification)
    coverage_.ran_unless(excuse || unpredictable, Check::kAmbiguousNumberGetsQuestion);
  if (is_forgotten(index)) return;
  ShownTasks& shown = shown_[{node, command.channel}];
  if (same_store && shown.store_generation == store_generation && reply.tasks_known) {
    shown.tasks_max = std::max(shown.tasks_max, *reply.tasks_known);
  }
  if (!changed) return;
  if (!reply.partitioned) compare_answers(index, node, store_generation, body);
  const bool first = log_.acknowledged.try_emplace(index, at, node).second;
  const auto& label = reply.added_label;
  if (same_store) check_answer(at, index, node, expectation, kept);
  if (label && log_.labels.try_emplace(index, *label).second) {
    if (const auto number = label_number(*label)) ++numbered_[{command.channel, *number}];
  }
  if (!label || !same_store || shown.store_generation != store_generation) return;
  if (first) ++shown.added;
  if (const auto number = label_number(*label)) shown.numbers.insert(*number);
}

// A node must not show fewer tasks than it has shown, or deny a task that it has added.
void Oracle::check_reads(Time at, std::size_t index, NodeIndex node, const Expectation& expectation,
                         const slack::fake::ReplyFacts& reply, bool excuse) {
  const Command& command = plan_.commands[index];
  const auto number = reply.unknown_number ? reply.unknown_number : bare_number(command.text);
  const bool names_shown_task = number && expectation.numbers.contains(*number);
  const bool counts_tasks = reply.tasks_known && expectation.tasks > 0;
  if (!names_shown_task && !counts_tasks) return;
  if (!coverage_.runs_unless(excuse, Check::kReadsAreMonotonic)) return;
  const auto where = [&] {
    return " in " + command.channel + " on " + letter_of(node) + ", asked \"" + command.text + '"';
  };
  if (counts_tasks && *reply.tasks_known < expectation.tasks) {
    fail(at, Check::kReadsAreMonotonic,
         std::to_string(*reply.tasks_known) + " tasks" + where() + ", after " +
             std::to_string(expectation.tasks));
  }
  if (names_shown_task && reply.unknown_number) {
    fail(at, Check::kReadsAreMonotonic, "no task " + std::to_string(*number) + where());
  }
}

// Notes whether a retry got the first answer again. ConvergedChecker excuses a difference if two
// nodes handled the request.
void Oracle::compare_answers(std::size_t index, NodeIndex node, std::uint64_t store_generation,
                             std::string_view body) {
  const FirstAnswer given{store_generation, std::string(body)};
  const auto [found, fresh] = first_answers_.try_emplace({index, node}, given);
  FirstAnswer& before = found->second;
  if (fresh || before.first != store_generation) {
    before = given;
    return;
  }
  std::string& difference = log_.repeated_answers[index];
  if (before == given || !difference.empty()) return;
  difference = " was answered " + before.second + " and then " + given.second;
}

// A change may lose a tie only to a change that was requested later.
void Oracle::check_tie(Time at, std::size_t index, std::string_view winner, std::string_view body) {
  // For assignees, the answer does not name the requester.
  const bool excuse =
      winner.starts_with("<@") || is_forgotten(index) || !is_predictable(plan_.commands[index]);
  if (!coverage_.runs_unless(excuse, Check::kTieGoesToLastArrival)) return;
  const std::vector<RequestedWrite> asked = requested_writes(plan_.commands[index]);
  const bool own = std::any_of(asked.begin(), asked.end(), [&](const RequestedWrite& field) {
    constexpr std::size_t kPrefixMax = 4;  // "!" or an opening quote.
    return winner.substr(0, field.value.size() + kPrefixMax).contains(field.value);
  });
  if (own) return;
  fail(at, Check::kTieGoesToLastArrival,
       description_of(plan_.commands[index]) + " was answered " + std::string(body));
}

// A question about an ambiguous number has buttons, and none of them repeats the command.
void Oracle::check_clarification(Time at, std::size_t index, std::string_view body) {
  const Command& command = plan_.commands[index];
  if (!coverage_.runs_unless(is_forgotten(index), Check::kQuestionOffersOtherCommands)) return;
  const auto offers = slack::fake::SlackWorkspace::offered_commands(body);
  const auto typed = slack::incident::parse(command.text);
  const auto repeats = [&](const std::string& offer) {
    return slack::incident::parse(offer) == typed;
  };
  if (!offers.empty() && std::ranges::none_of(offers, repeats)) return;
  fail(at, Check::kQuestionOffersOtherCommands,
       description_of(command) + " was answered " + std::string(body));
}

void Oracle::check_answer(Time at, std::size_t index, NodeIndex node,
                          const Expectation& expectation, const StoredAt& kept) {
  const std::string what = description_of(plan_.commands[index]);
  if (!kept.here) fail(at, Check::kReplyFollowsCommit, what);
  if (kept.missing) {
    fail(at, Check::kEarlyReplyIsReplicated,
         what + ", and " + letter_of(*kept.missing) + " does not have it");
  }
  if (!expectation.needs_clarification || in_unpredictable_channel(index)) return;
  fail(at, Check::kAmbiguousNumberGetsQuestion,
       what + ", and " + letter_of(node) + " changed one of them");
}

void Oracle::propagated_late(Time at, std::size_t command, NodeIndex node) {
  if (is_forgotten(command)) return;
  fail(at, Check::kChangeSpreadsQuickly,
       description_of(plan_.commands[command]) + ", and " + letter_of(node) +
           " still does not have it");
}

void Oracle::conflict_unresolved(Time at, std::size_t command, NodeIndex node) {
  if (is_forgotten(command)) return;
  fail(at, Check::kSettingAValueResolvesConflict,
       description_of(plan_.commands[command]) + ", and " + letter_of(node) + " left it contested");
}

void Oracle::pressed(std::size_t command, slack::incident::Seen seen) {
  log_.pressed.emplace(command, std::move(seen));
}

void Oracle::press_unexplained(Time at, std::size_t command, NodeIndex node) {
  if (is_forgotten(command)) return;
  fail(at, Check::kIneffectiveButtonIsExplained,
       description_of(plan_.commands[command]) + ", and " + letter_of(node) + " said nothing");
}

// --- Stores ---

void Oracle::lost(const StoreView& node, const std::vector<Outline>& others) {
  if (lost_.add_store(node, others)) coverage_.reach(CoveragePoint::kWipedWithUnreplicatedChanges);
  for (const auto& [index, label] : log_.labels)
    lost_.add_task(log_.request_of(index), node, others);
}

void Oracle::check_store(Time at, NodeIndex node, const StoreView& view, std::uint64_t replicas) {
  for (const auto& [key, document] : view.documents) {
    const std::string where = " in " + key + " on " + letter_of(node);
    if (can_have_tasks(key) && !is_of_incident_workload(key)) {
      check_tasks(at, key, where, document);
      check_unique_labels(at, key, where, document);
    }
    check_dots(at, key, document);
    const std::size_t entries = document.version.entries().size();
    if (coverage_.runs_unless(log_.affected.forked.contains(key), Check::kVersionVectorIsBounded) &&
        entries > replicas) {
      fail(at, Check::kVersionVectorIsBounded, std::to_string(entries) + where);
    }
  }
  check_timeline(at, std::string(" on ") + letter_of(node), view);
}

void Oracle::check_converged(Time at, const StoreView& converged, const VisibleValues& shown,
                             const std::vector<StoreView>& rest) {
  for (const auto& [key, document] : converged.documents) {
    const std::string_view channel = CommandLog::channel_in(key);
    if (slack::incident::incident_number_in(key) > 1 &&
        log_.unpredictable_channels.contains(channel))
      log_.reused_channels.emplace(channel);
  }
  ConvergedChecker(log_, lost_, coverage_, verdict_, at).check(converged, shown, rest);
}

void Oracle::check_tasks(Time at, const std::string& key, const std::string& where,
                         const DocumentView& document) {
  // A write that is concurrent with `forget` stays in the store, invisible, until the next purge.
  const bool may_be_partial = log_.is_unmodelled(key);
  const bool may_repeat = log_.unpredictable_channels.contains(CommandLog::channel_in(key));
  std::map<std::string_view, std::string_view> texts;
  std::optional<std::string_view> previous_id;
  const auto end = document.leaves.lower_bound(kPastTaskPaths);
  for (auto leaf = document.leaves.lower_bound(kTaskPaths); leaf != end; ++leaf) {
    const std::string_view path = leaf->first;
    const std::string_view id = task_in(path);
    const bool next_task = std::exchange(previous_id, id) != id;
    if (next_task && coverage_.runs_unless(may_be_partial, Check::kTaskIsComplete) &&
        !document.leaves.contains(slack::incident::existence_path(id))) {
      fail(at, Check::kTaskIsComplete, "task " + std::string(id) + " has no core" + where);
    }
    coverage_.ran(Check::kSiblingsAreBounded);
    if (!are_bounded(leaf->second, document.version.entries().size(), log_)) {
      fail(at, Check::kSiblingsAreBounded, std::string(path) + where);
    }
    if (!path.ends_with("/text")) continue;
    for (const crdt::Leaf& text : leaf->second) {
      const auto [held, fresh] = texts.try_emplace(text.value, id);
      const bool repeated = !fresh && held->second != id;
      if (!may_repeat && created_.contains(text.value)) {
        coverage_.ran(Check::kRequestIsAppliedOnce);
        if (!repeated) continue;
        fail(at, Check::kRequestIsAppliedOnce, "\"" + text.value + "\" is two tasks" + where);
      } else if (repeated) {
        coverage_.reach(CoveragePoint::kBareNumberChangedTwoTasks);  // See the known limits.
        coverage_.excused(Check::kRequestIsAppliedOnce);
      }
    }
  }
}

// Each number and suffix belong to one task, unless their node can have forgotten assigning them.
void Oracle::check_unique_labels(Time at, const std::string& key, const std::string& where,
                                 const DocumentView& document) {
  const bool damaged = log_.affected.corrupted.contains(key) || log_.affected.forked.contains(key);
  std::map<std::pair<std::uint32_t, char>, std::string_view> tasks;  // Ids by number and suffix.
  for (const auto& [path, siblings] : document.leaves) {
    if (!path.starts_with(kTaskPaths) || !path.ends_with("/core")) continue;
    for (const crdt::Leaf& leaf : siblings) {
      const auto header = slack::incident::decode_task_header(leaf.value);
      if (!header) continue;
      const bool excuse =
          damaged || shared_suffixes_.contains(header->suffix) || lost_.has_label(key, *header);
      if (!coverage_.runs_unless(excuse, Check::kLabelIsUnique)) continue;
      const auto [held, fresh] = tasks.try_emplace({header->number, header->suffix}, task_in(path));
      if (fresh || held->second == task_in(path)) continue;
      fail(at, Check::kLabelIsUnique,
           "#" + std::to_string(header->number) + header->suffix + " is two tasks" + where);
    }
  }
}

void Oracle::check_dots(Time at, const std::string& key, const DocumentView& document) {
  const bool forked = log_.affected.forked.contains(key);
  for (const auto& [path, siblings] : document.leaves) {
    for (const crdt::Leaf& leaf : siblings) {
      const auto [held, fresh] = dots_.try_emplace({key, leaf.dot}, leaf);
      if (fresh || !coverage_.runs_unless(forked, Check::kDotIsUnique)) continue;
      if (held->second == leaf) continue;
      fail(at, Check::kDotIsUnique, describe_value("one dot is " + held->second.path, path, key));
    }
  }
}

void Oracle::check_timeline(Time at, const std::string& where, const StoreView& view) {
  // A request in a new channel can also be applied to a second incident, which is merged later.
  const std::string new_channels = slack::documents::kActivityRecords + "T1/CNEW";
  for (const auto& [request, count] : view.timeline_counts(new_channels)) {
    const auto signed_at = log_.signed_at.find(request);
    // Known limit: a request that both sides of a partition handled has a record for each
    // signature.
    const std::size_t most = signed_at == log_.signed_at.end() ? 0 : signed_at->second.size();
    static_cast<void>(
        coverage_.runs_unless(count > 1 && count <= most, Check::kRequestIsAppliedOnce));
    if (count <= most) continue;
    fail(at, Check::kRequestIsAppliedOnce,
         std::to_string(count) + " timeline records of one request that was signed " +
             std::to_string(most) + " times" + where);
  }
}

}  // namespace simulation
