#include "slack/domain/alert/model/progress.h"

#include <iterator>
#include <set>

#include "slack/domain/incident/model/audience.h"
#include "slack/runtime/feature/packed.h"

namespace slack::alerts {
namespace {

// With the people of one step, these must fit into one value.
constexpr std::size_t kTriedBytesMax = 2000;
constexpr std::size_t kReachedPeopleMax = 20;

}  // namespace

Progress progress_of(const Page& page) {
  std::set<std::string> reached = page.reached();
  while (reached.size() > kReachedPeopleMax) reached.erase(std::prev(reached.end()));
  Progress progress{.started_at = page.start.at,
                    .steps = static_cast<std::uint32_t>(page.steps.size()),
                    .last_step = page.steps.empty() ? PageStep() : page.steps.back(),
                    .tried = page.tried(),
                    .tried_from = page.earlier ? 0 : page.start.first_step,
                    .reached = join_names(reached),
                    .ran_out_at = page.exhausted,
                    .stopped_at = page.stopped_at,
                    .hold = page.hold,
                    .ended_windows = join_names(page.ended_windows),
                    .is_waiting = page.waiting(),
                    .is_answered = !page.acknowledgements.empty() || page.other_answer,
                    .has_moved = page.has_moved,
                    .people = page.people()};
  for (const auto& [route, accepted] : page.sent) {
    if (page.failure_of(route) == nullptr && !accepted.is_beside_others &&
        (progress.reached_at == crdt::WallTime() || accepted.at < progress.reached_at))
      progress.reached_at = accepted.at;
  }
  if (pack(progress.tried).size() > kTriedBytesMax) {
    progress.tried = {{std::string(kEveryone)}};
    progress.last_step.people.clear();
  }
  return progress;
}

}  // namespace slack::alerts
