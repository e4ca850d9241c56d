#include "slack/domain/incident/model/playbook_runs.h"

#include <algorithm>

#include "crdt/document/path.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/field.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

void add_run(Routine& routine, const crdt::Leaf& leaf) {
  PlaybookRun run = unpack<PlaybookRun>(leaf.value);
  for (const std::string& user : split_names(run.invited)) {
    const crdt::Leaf*& first = routine.invited[user];
    if (first == nullptr || leaf.timestamp < first->timestamp) first = &leaf;
    if (run.grants_access) routine.admitted.insert(user);
  }
  routine.announce.insert(run.announce.begin(), run.announce.end());
  for (PresetLink& link : run.links) {
    if (!std::ranges::contains(routine.links, link.url, &PresetLink::url))
      routine.links.push_back(std::move(link));
  }
  if (run.update_every.count() > 0 &&
      (routine.update_every.count() == 0 || run.update_every < routine.update_every))
    routine.update_every = run.update_every;
}

}  // namespace

bool follows_role(const std::set<std::string>& assignees,
                  const std::set<std::string>& former_holders) {
  return assignees.empty() ||
         std::ranges::find_first_of(assignees, former_holders) != assignees.end();
}

Routine read_routine(const crdt::Document& document) {
  Routine routine;
  crdt::for_each_below(document, kPlaybookRunsPath, [&](const auto&, auto leaves, auto name) {
    const FieldId flag{FieldKind::kPlaybook, {}, std::string(name)};
    if (read_field(document, flag.path()).value() != kOn) return;
    for (const crdt::Leaf& leaf : leaves) add_run(routine, leaf);
  });
  return routine;
}

}  // namespace slack::incident
