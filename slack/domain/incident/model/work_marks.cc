#include "slack/domain/incident/model/work_marks.h"

#include <algorithm>

#include "crdt/base/hash64.h"
#include "crdt/document/path.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/runtime/feature/field_write.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

constexpr std::string_view kIncidentSubject = "i";

struct StoredWorkMark {
  WorkStage stage = WorkStage::kOpen;
  std::chrono::seconds since{0};  // Release 0.6.0 stored none.

  static auto fields(auto& self) { return std::tie(self.stage, self.since); }
};

struct SeenWork {
  std::uint64_t user = 0;     // The hash of the mark's path.
  std::uint64_t request = 0;  // The high half of the id.
  crdt::WallTime time;

  static auto fields(auto& self) { return std::tie(self.user, self.request, self.time); }
};

struct StoredEnding {
  WorkStage stage = WorkStage::kOpen;
  std::vector<SeenWork> seen{};

  static auto fields(auto& self) { return std::tie(self.stage, self.seen); }
};

std::string work_group(std::string_view task) {
  return crdt::concat(kWorkMarkPrefix, task.empty() ? kIncidentSubject : task);
}

SeenWork seen_work_of(const crdt::Leaf& mark) {
  return {crdt::hash64(mark.path), mark.origin.request.high, time_of(mark.timestamp)};
}

// Returns nothing if the end has no ending, because an earlier release made it.
std::optional<std::vector<SeenWork>> work_seen_at_end(const crdt::Document& document,
                                                      const EndedSubject& subject) {
  std::vector<SeenWork> seen;
  bool is_known = subject.end == nullptr;
  for (const crdt::Leaf& leaf : document.at(work_group(subject.task))) {
    const auto ending = unpack<StoredEnding>(leaf.value);
    if (ending.stage < subject.stage) continue;
    is_known = is_known || second_of(leaf.timestamp) >= second_of(subject.end->timestamp);
    seen.insert(seen.end(), ending.seen.begin(), ending.seen.end());
  }
  return is_known ? std::optional(std::move(seen)) : std::nullopt;
}

void add_if_unseen(EndedSubject& subject, const crdt::Leaf& mark,
                   const std::vector<SeenWork>& seen) {
  const SeenWork own = seen_work_of(mark);
  UnseenWork work{crdt::unescape_part(mark.path.substr(mark.path.rfind('/') + 1)),
                  mark.origin.request, own.time, crdt::WallTime(),
                  crdt::WallTime(unpack<StoredWorkMark>(mark.value).since)};
  for (const SeenWork& other : seen) {
    if (other.request == own.request) return;
    if (other.user == own.user) work.seen_until = std::max(work.seen_until, other.time);
  }
  // People know what they have done themselves, whichever peer took it.
  const bool ended_it_later = subject.end != nullptr && subject.end->origin.author == work.user &&
                              second_of(mark.timestamp) < second_of(subject.end->timestamp);
  if (!ended_it_later && !std::ranges::contains(subject.unseen, work.request, &UnseenWork::request))
    subject.unseen.push_back(std::move(work));
}

}  // namespace

FieldId stage_field(const std::string& task, WorkStage stage) {
  using enum FieldKind;
  if (stage == WorkStage::kRemoved) return {task.empty() ? kDeclared : kRemoved, task};
  return {task.empty() ? kPhase : kStatus, task};
}

WorkStage stage_of(const std::string& task, const StatusSet& statuses,
                   const std::function<Field(const FieldId&)>& read) {
  if (read(stage_field(task, WorkStage::kRemoved)).value() == (task.empty() ? kOff : kOn))
    return WorkStage::kRemoved;
  const Field state = read(stage_field(task, WorkStage::kFinished));
  const bool finished = task.empty() ? state.value() == kResolved
                                     : statuses.finished(state.value()) && !state.in_conflict();
  return finished ? WorkStage::kFinished : WorkStage::kOpen;
}

// Neither leaf has an author, because that would keep the person a participant of the incident.
void write_work_mark(crdt::Edit& edit, const std::string& task, WorkStage stage) {
  const std::string name = work_group(task);
  const std::string path = crdt::child_path(name, edit.origin().author);
  const auto* group = edit.document().find_group(name);
  if (group != nullptr && group->second.size() >= kWorkMarksMax && edit.document().at(path).empty())
    return;
  StoredWorkMark mark{stage, second_of(edit.time())};
  for (const crdt::Leaf& earlier : edit.document().at(path))
    mark.since = std::min(mark.since, unpack<StoredWorkMark>(earlier.value).since);
  edit.write_with_timestamp(path, pack(mark), edit.time(), {edit.origin().request, {}});
}

void write_ending(crdt::Edit& edit, const std::string& task, WorkStage stage) {
  const std::string path = work_group(task);
  StoredEnding ending{stage};
  crdt::for_each_below(edit.document(), path, [&](const auto&, auto marks, auto) {
    for (const crdt::Leaf& mark : marks) ending.seen.push_back(seen_work_of(mark));
  });
  // Each side of a partition can reach the limit.
  ending.seen.resize(std::min(ending.seen.size(), 3 * kWorkMarksMax));
  // The end itself is dated after the value that it replaces, even if that is in the future.
  const crdt::Leaf* end = edit.written(stage_field(task, stage).path());
  edit.write_with_timestamp(path, pack(ending), end != nullptr ? end->timestamp : edit.time(),
                            {edit.origin().request, {}});
}

std::vector<EndedSubject> find_ended_work(const crdt::Document& document, const StatusSet& statuses,
                                          bool is_superseded) {
  const auto read = [&](const FieldId& id) { return read_field(document, id.path()); };
  std::vector<EndedSubject> found;
  for (const auto* group : document.groups_starting_with(kWorkMarkPrefix)) {
    EndedSubject subject{group->first.substr(kWorkMarkPrefix.size())};
    if (subject.task == kIncidentSubject) subject.task.clear();
    subject.stage = stage_of(subject.task, statuses, read);
    if (subject.stage != WorkStage::kOpen) {
      subject.end = read(stage_field(subject.task, subject.stage)).shown;
    } else if (subject.task.empty() && is_superseded) {
      subject.stage = WorkStage::kSuperseded;
    }
    const auto seen = work_seen_at_end(document, subject);
    for (const crdt::Leaf& mark : group->second) {
      if (seen && mark.path != group->first &&
          unpack<StoredWorkMark>(mark.value).stage < subject.stage)
        add_if_unseen(subject, mark, *seen);
    }
    if (!subject.unseen.empty()) found.push_back(std::move(subject));
  }
  return found;
}

}  // namespace slack::incident
