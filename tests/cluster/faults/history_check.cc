// Checks the invariants of tests/cluster/faults/history.h against the replies and the final lists.
//
// Causality is inferred from times alone, in the peers' favor: an edit may have replaced another
// only if it completed after the other was first sent. The checker therefore reports no false
// violation, but can miss a real one.
#include <algorithm>
#include <set>

#include "tests/cluster/faults/history.h"

namespace tests {
namespace {

using Kind = TypedCommand::Kind;

// One peer's task list for one room at one time.
struct View {
  std::string where;  // "at the end on peer 2"
  int peer = 0;
  std::optional<Moment> asked;  // Absent for a final list.
  Moment answered{};
  std::vector<ShownTask> tasks;
};

// All commands about one task.
struct Job {
  std::string name;
  const TypedCommand* add = nullptr;
  std::vector<const TypedCommand*> assigns;
  std::vector<const TypedCommand*> rewordings;
};

bool done_once(const TypedCommand& command) {
  return command.attempts.size() == 1 && command.attempts.front().acknowledged;
}

// Whether `later` was sent to a peer that had already acknowledged `earlier`, and both succeeded in
// a single attempt.
bool surely_saw(const TypedCommand& later, const TypedCommand& earlier) {
  if (!done_once(later) || !done_once(earlier)) return false;
  const Attempt& first = earlier.attempts.front();
  return first.peer == later.attempts.front().peer &&
         *first.answered_at < later.attempts.front().sent;
}

// Whether the view must show the command's effect, unless a later command replaced it.
bool must_show(const View& view, const TypedCommand& command) {
  if (!view.asked) return command.acknowledged();
  return std::any_of(command.attempts.begin(), command.attempts.end(), [&](const Attempt& attempt) {
    return attempt.acknowledged && attempt.peer == view.peer && *attempt.answered_at < *view.asked;
  });
}

class Checker {
 public:
  Checker(const std::vector<TypedCommand>& commands, const FinalLists& at_the_end)
      : commands_(commands), at_the_end_(at_the_end) {}

  std::vector<std::string> run() {
    collect();
    for (const auto& [room, jobs] : jobs_) {
      for (const View& view : views_[room]) {
        for (const auto& [name, job] : jobs) check(view, job);
      }
      check_monotonic_reads(room);
    }
    check_convergence();
    return {violations_.begin(), violations_.end()};
  }

 private:
  void collect() {
    for (const TypedCommand& command : commands_) {
      if (command.attempts.empty()) continue;
      if (command.kind == Kind::kList) {
        collect_list(command);
        continue;
      }
      Job& job = jobs_[command.room][command.job];
      job.name = command.job;
      if (command.kind == Kind::kAdd) job.add = &command;
      if (command.kind == Kind::kAssign) job.assigns.push_back(&command);
      if (command.kind == Kind::kReword) job.rewordings.push_back(&command);
    }
    for (const auto& [peer, rooms] : at_the_end_) {
      for (const auto& [room, list] : rooms) {
        views_[room].push_back(
            {"at the end on peer " + std::to_string(peer), peer, std::nullopt, {}, tasks_in(list)});
      }
    }
  }

  void collect_list(const TypedCommand& command) {
    for (const Attempt& attempt : command.attempts) {
      if (!attempt.acknowledged) continue;
      const std::string where = "at " + std::to_string(attempt.sent.count() / 1000) +
                                " ms on peer " + std::to_string(attempt.peer);
      views_[command.room].push_back(
          {where, attempt.peer, attempt.sent, *attempt.answered_at, tasks_in(attempt.answer)});
    }
  }

  void report(const char* invariant, const std::string& what, const std::string& where) {
    violations_.insert(std::string(invariant) + ": " + what + ", " + where);
  }

  static const char* loss_of(const View& view) { return view.asked ? "forgotten" : "lost"; }

  void check(const View& view, const Job& job) {
    const auto shows = [&](const ShownTask& task) { return task.shows(job.name); };
    const auto count = std::count_if(view.tasks.begin(), view.tasks.end(), shows);
    if (count > 1) report("twice", job.name, view.where);
    if (count == 0) {
      if (must_show(view, *job.add)) report(loss_of(view), job.name, view.where);
      return;
    }
    const ShownTask& task = *std::find_if(view.tasks.begin(), view.tasks.end(), shows);
    for (const TypedCommand* assign : job.assigns) {
      if (!must_show(view, *assign) || task.shows(assign->marker)) continue;
      report(loss_of(view), job.name + " " + assign->marker, view.where);
    }
    check_wordings(view, job, task);
    check_strays(view, job);
  }

  void check_wordings(const View& view, const Job& job, const ShownTask& task) {
    std::vector<const TypedCommand*> shown;
    for (const TypedCommand* wording : job.rewordings) {
      if (task.shows(wording->marker)) shown.push_back(wording);
    }
    for (const TypedCommand* wording : job.rewordings) {
      if (!must_show(view, *wording) || task.shows(wording->marker)) continue;
      const bool replaced = std::any_of(shown.begin(), shown.end(), [&](const TypedCommand* other) {
        return !other->done_by() || *other->done_by() > wording->first_sent();
      });
      if (!replaced) report(loss_of(view), job.name + " " + wording->marker, view.where);
    }
    for (const TypedCommand* later : job.rewordings) {
      if (!must_show(view, *later)) continue;
      for (const TypedCommand* earlier : shown) {
        if (!surely_saw(*later, *earlier)) continue;
        report("came back", job.name + " " + earlier->marker + " after " + later->marker,
               view.where);
      }
    }
  }

  // Checks only assignees. An edited text contains its task's name, so a misplaced one is already
  // reported as a duplicate task.
  void check_strays(const View& view, const Job& job) {
    for (const ShownTask& task : view.tasks) {
      if (task.shows(job.name)) continue;
      for (const TypedCommand* assign : job.assigns) {
        if (task.shows(assign->marker))
          report("strayed", assign->marker + " of " + job.name, view.where);
      }
    }
  }

  // A peer must keep showing task names and assignees, which the workload never removes. Compares
  // each view with the first one that was requested after it was answered.
  void check_monotonic_reads(const std::string& room) {
    for (const View& earlier : views_[room]) {
      const View* next = nullptr;
      for (const View& later : views_[room]) {
        if (!earlier.asked || later.peer != earlier.peer) continue;
        if (later.asked && *later.asked <= earlier.answered) continue;
        const bool sooner =
            next == nullptr || (later.asked && next->asked.value_or(Moment::max()) > *later.asked);
        if (sooner) next = &later;
      }
      if (next == nullptr) continue;
      for (const auto& [name, job] : jobs_[room]) compare(earlier, *next, job);
    }
  }

  void compare(const View& earlier, const View& later, const Job& job) {
    std::vector<std::string> markers = {job.name};
    for (const TypedCommand* assign : job.assigns) markers.push_back(assign->marker);
    for (const std::string& marker : markers) {
      const auto shows = [&](const ShownTask& task) { return task.shows(marker); };
      if (std::none_of(earlier.tasks.begin(), earlier.tasks.end(), shows)) continue;
      if (std::any_of(later.tasks.begin(), later.tasks.end(), shows)) continue;
      report("forgotten", marker + " shown " + earlier.where, later.where);
    }
  }

  void check_convergence() {
    if (at_the_end_.empty()) return;
    const auto& [first, rooms] = *at_the_end_.begin();
    for (const auto& [peer, others] : at_the_end_) {
      for (const auto& [room, list] : others) {
        const auto found = rooms.find(room);
        if (found != rooms.end() && tasks_in(found->second) == tasks_in(list)) continue;
        report("unequal", room, "peers " + std::to_string(first) + " and " + std::to_string(peer));
      }
    }
  }

  const std::vector<TypedCommand>& commands_;
  const FinalLists& at_the_end_;
  std::map<std::string, std::map<std::string, Job>> jobs_;  // By room and then by name.
  std::map<std::string, std::vector<View>> views_;          // By room.
  std::set<std::string> violations_;
};

}  // namespace

std::vector<std::string> find_violations(const std::vector<TypedCommand>& commands,
                                         const FinalLists& at_the_end) {
  return Checker(commands, at_the_end).run();
}

}  // namespace tests
