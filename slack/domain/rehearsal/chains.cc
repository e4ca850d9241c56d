#include "slack/domain/rehearsal/chains.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "slack/base/ids/person_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/shown_time.h"
#include "slack/domain/rehearsal/chain_file.h"

namespace slack::rehearsal {
namespace {

using oncall::Interval;
using oncall::OnCallSetup;
using oncall::Policy;
using oncall::PolicyStep;
using PagedTimes = std::vector<Interval>;

constexpr std::chrono::minutes kLastMomentOfShift{1};
constexpr std::size_t kChainFileWeight = 10;  // Writing a file takes as long as this many steps.

struct PagingService {
  std::string name;
  std::string label;
};

// The services that page a policy, by the policy and the times at which they do.
using PolicyUses = std::map<std::pair<std::string, PagedTimes>, std::vector<PagingService>>;

// Returns when some alert of the service can page each policy. An earlier route hides a later one
// if it takes all alerts, or has the same `match`.
std::map<std::string, PagedTimes> paged_policies(OnCallSetup& setup, const std::string& name,
                                                 oncall::Service service, const Interval& range) {
  const auto open_times = [&](const std::optional<oncall::Hours>& hours) {
    return hours ? oncall::common_times(hours->open_times(setup.peer().utc_offset, range), {range})
                 : PagedTimes{range};
  };
  const nlohmann::json stored = child(setup.reader().json(oncall::kServiceKeys, name), "routes");
  const auto have_same_match = [&, count = service.routes.size()](std::size_t a, std::size_t b) {
    return stored.size() == count && b < count &&
           child(stored[a], "match") == child(stored[b], "match");
  };
  service.routes.push_back({{}, service.policy});
  std::map<std::string, PagedTimes> found;
  for (std::size_t at = 0; at < service.routes.size(); ++at) {
    const oncall::ServiceRoute& route = service.routes[at];
    // The other service is rehearsed by itself.
    if (route.policy.empty() || (!route.service.empty() && setup.service(route.service))) continue;
    PagedTimes times = open_times(route.hours);
    if (service.holds(true)) times = oncall::common_times(times, open_times(service.hours));
    for (std::size_t earlier = 0; earlier < at; ++earlier) {
      const oncall::ServiceRoute& other = service.routes[earlier];
      if (other.is_confirmed && (other.match.takes_all() || have_same_match(earlier, at)))
        times = oncall::times_without(times, open_times(other.hours));
    }
    if (times.empty()) continue;
    PagedTimes& all = found[oncall::present_target(setup.reader(), route.policy)];
    all.append_range(times);
    all = oncall::without_overlaps(std::move(all));
  }
  return found;
}

void add_uses_of(OnCallSetup& setup, const std::string& name, PolicyUses& uses, Copy& copy) {
  const auto service = setup.service(name);
  if (!service) return;
  const auto paged = paged_policies(setup, name, *service, copy.range);
  const char* why = nullptr;
  if (paged.empty()) why = "it pages no policy of its own";
  if (service->urgent && service->urgent->empty()) why = "none of its alerts is urgent";
  if (service->is_trial) why = "it is on trial";
  const std::string shown = oncall::display_name(setup.reader(), oncall::kServiceKeys, name);
  if (why != nullptr)
    return copy.notes.push_back(crdt::concat(shown, " is left out, because ", why, "."));
  const std::string usual = oncall::present_target(setup.reader(), service->policy);
  PagedTimes unpaged{copy.range};
  for (const auto& [policy, times] : paged) {
    uses[{policy, times}].emplace_back(
        name, policy == usual ? shown : crdt::concat(shown, " (route to ", policy, ")"));
    unpaged = oncall::times_without(unpaged, times);
  }
  if (unpaged.empty()) return;
  copy.notes.push_back(crdt::concat(
      shown,
      " is left out while its hours or its routes hold urgent alerts or pass them on, first at ",
      absolute_time(unpaged.front().first), "."));
}

bool is_for_people(const PolicyStep& step) {
  return !step.schedules.empty() || !step.teams.empty() || step.people.empty() ||
         !std::ranges::all_of(step.people, [](const auto& id) { return PersonId(id).is_room(); });
}

class ChainBuilder {
 public:
  ChainBuilder(OnCallSetup& setup, const Interval& range, const std::string& policy,
               const std::vector<PagingService>& services)
      : setup_(setup), file_(setup, range, chain_) {
    chain_.service = services.front().name;
    for (const PagingService& one : services) chain_.services.push_back(one.label);
    chain_.file["services"][chain_.service] = {{"policy", policy}};
    add_part(policy, setup.policy_before_fallback(policy));
    chain_.delay = parts_.front().delay;
    const std::string fallback =
        oncall::present_target(setup.reader(), setup.safeguards().fallback_target());
    if (!fallback.empty() && fallback != policy) add_part(fallback, setup.policy_for(fallback));
    if (fallback != oncall::kOperatorsTarget)
      chain_.file["safeguards"] = {{"fallback", fallback.empty() ? "never" : fallback}};
    chain_.round += file_.finish();
  }

  // Splits the times where the people may change.
  [[nodiscard]] PagedTimes pieces_of(const PagedTimes& times) const {
    PagedTimes pieces;
    for (auto [start, end] : times) {
      for (auto next = file_.changes().upper_bound(start);
           next != file_.changes().end() && *next < end; ++next)
        pieces.emplace_back(std::exchange(start, *next), *next);
      pieces.emplace_back(start, end);
    }
    // A shift that is about to end leaves no time to set up its case.
    if (pieces.size() > 1 && pieces.front().second < setup_.peer().now + kLastMomentOfShift)
      pieces.erase(pieces.begin());
    return pieces;
  }

  void add_piece(const Interval& piece) {
    Staffing staffing;
    std::vector<std::set<std::string>> everyone;
    bool has_first = false;
    for (const Policy& policy : parts_) {
      for (PolicyStep step : policy.steps) {
        const bool takes_turns = std::exchange(step.takes_turns, false);
        const auto notified =
            handles_of(setup_.people_to_notify(step, piece.first, &policy), piece);
        const auto planned = handles_of(setup_.people_in(step, piece.first), piece);
        everyone.insert(everyone.end(), {notified, planned});
        if (&policy != &parts_.front() || !is_for_people(step)) continue;
        if (std::exchange(has_first, true)) {
          if (notified.empty()) staffing.away.insert_range(planned);
          continue;
        }
        staffing.first = notified.empty() ? handles_of(meant_for(step, piece), piece) : notified;
        if (takes_turns) staffing.turns = std::max<std::size_t>(notified.size(), 1);
      }
    }
    everyone.push_back(staffing.first);
    const auto [known, is_new] = indexes_.emplace(std::move(everyone), chain_.staffings.size());
    if (is_new) chain_.staffings.push_back(std::move(staffing));
    PagedTimes& times = chain_.staffings[known->second].times;
    if (times.empty() || times.back().second != piece.first) times.push_back(piece);
    times.back().second = piece.second;
  }

  [[nodiscard]] Chain take() { return std::move(chain_); }

 private:
  void add_part(const std::string& name, const std::optional<Policy>& found) {
    const Policy& policy =
        parts_.emplace_back(found && !found->steps.empty() ? *found : Policy{{PolicyStep()}});
    for (std::size_t step = 0; step < policy.total_steps(); ++step)
      chain_.round += policy.step(step).wait;
    if (name != oncall::kOperatorsTarget) return file_.add_policy(name, policy);
    for (const std::string& id : policy.steps.front().people)
      chain_.file["people"][file_.add_person(id)]["operator"] = true;
  }

  // Includes those who have no contact.
  oncall::People meant_for(const PolicyStep& step, const Interval& piece) {
    oncall::People people = step.people;
    std::erase_if(people, [&](const std::string& id) { return setup_.is_away(id, piece.first); });
    for (const std::string& name : step.schedules)
      people.append_range(setup_.on_call(name, piece.first));
    return people;
  }

  // Leaves out rooms, and those who will have left.
  std::set<std::string> handles_of(const auto& ids, const Interval& piece) {
    std::set<std::string> handles;
    for (const std::string& id : ids) {
      const auto since = setup_.deactivation_of(id);
      if (!PersonId(id).is_room() && !(since && *since <= std::max(piece.first, setup_.peer().now)))
        handles.insert(file_.add_person(id));
    }
    return handles;
  }

  OnCallSetup& setup_;
  Chain chain_;
  ChainFile file_;
  std::vector<Policy> parts_;  // The policy, and then any fallback.
  std::map<std::vector<std::set<std::string>>, std::size_t> indexes_;  // Of the staffings.
};

}  // namespace

void add_chain_steps(work::Steps& steps, OnCallSetup& setup, Copy& copy) {
  copy.range.first = std::chrono::floor<std::chrono::seconds>(setup.peer().now);
  copy.range.second = copy.range.first + kRehearsedTime;
  const auto uses = std::make_shared<PolicyUses>();
  setup.reader().visit_names(steps, oncall::kServiceKeys, [&, uses](const std::string& name) {
    add_uses_of(setup, name, *uses, copy);
  });
  steps.nest([&, uses](work::Steps& chains) {
    for (const auto& use : *uses) {
      const auto build = [&, use](work::Steps& pieces) {
        const auto& [policy, times] = use.first;
        const auto builder = std::make_shared<ChainBuilder>(setup, copy.range, policy, use.second);
        pieces.for_each([builder, all = times] { return builder->pieces_of(all); },
                        [builder](const Interval& piece) { builder->add_piece(piece); });
        pieces.then([&copy, builder] { copy.chains.push_back(builder->take()); });
      };
      chains.nest(build, kChainFileWeight);
    }
  });
}

}  // namespace slack::rehearsal
