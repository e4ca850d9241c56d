#include "slack/features/alerts/heartbeats/cut_off_page.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/features/alerts/store/events.h"

namespace slack::alerts {
namespace {

constexpr std::chrono::seconds kCutOffReviewEvery{1};
constexpr std::size_t kWaitingBeatsNamedMax = 20;

std::set<std::string> first_people_of(const Routing& routing, const Surroundings& around) {
  std::set<std::string> people;
  const auto add = [&](const std::string& policy) {
    for (std::set<std::string> step : around.reach(policy).people) {
      if (!step.empty()) return people.merge(step);
    }
  };
  for (const std::string& policy : routing.policies) add(policy);
  if (people.empty()) add(around.config.safeguards.fallback_target());
  return people;
}

}  // namespace

std::string heartbeat_record_key(const std::string& name) {
  return key_state_key(event_actor("heartbeat"), "", name);
}

void CutOffPage::add(const std::string& name, Routing routing) {
  const Isolation isolation = context_.isolation();
  if (routing.silence || !(isolation.is_returning || (isolation.is_cut_off && !gets_beats_)))
    return remove(name);
  // Heartbeats that are missed together are compared in the first review.
  if (members_.empty()) review_at_ = context_.now().steady + kCutOffReviewEvery;
  members_[name].routing = std::move(routing);
}

bool CutOffPage::holds_back(const std::string& name) const {
  const auto found = members_.find(name);
  return found != members_.end() && found->second.waits;
}

std::string CutOffPage::text() const {
  std::vector<std::string> names;
  std::size_t waiting = 0;
  for (const auto& [name, member] : members_) {
    if (!member.waits) continue;
    ++waiting;
    if (!member.routing.is_private && names.size() < kWaitingBeatsNamedMax) names.push_back(name);
  }
  std::string text =
      "Heartbeats may be reaching the other peers. This one page stands for all that this peer "
      "misses now. ";
  if (waiting == 0) return text;
  return text + "Also missing: " +
         (names.empty() ? count_of(waiting, "private heartbeat") : listed_some(names, waiting)) +
         ". ";
}

bool CutOffPage::has_told(const Routing& routing, const AlertConfig& config) {
  if (woken_.empty()) return false;
  const Moment moment(context_, config, future_times_);
  return std::ranges::find_first_of(woken_, first_people_of(routing, moment.around())) !=
         woken_.end();
}

std::string CutOffPage::join(const std::string& record_key) {
  lone_key_ = record_key;
  return std::ranges::any_of(members_, [](const auto& one) { return one.second.waits; }) ? text()
                                                                                         : "";
}

bool CutOffPage::Member::stands_for(const std::string& name, const Member& other) const {
  return standing == Standing::kAll || (standing == Standing::kNamed && named.contains(name)) ||
         (standing != Standing::kNone &&
          std::ranges::includes(routing.policies, other.routing.policies));
}

CutOffPage::Standing CutOffPage::standing_of(const std::string& key, Member& member,
                                             const Moment& moment) {
  const auto if_told = [&](Standing then) { return member.has_told ? then : Standing::kNone; };
  auto record = load_record(context_, key);
  if (!record || !record->details || !record->firing()) return if_told(Standing::kNamed);
  moment.collect(*record);
  const AlertConfig& config = moment.around().config;
  member.routing = routing_of(*record, config);
  member.has_told |= is_heard_of(*record, member.routing, config.settings);
  for (const PageEntry& page : record->pages) {
    if (page.progress() != nullptr && !page.version.is_quiet &&
        record->is_this_firing(page.version))
      member.woken.merge(split_names(page.progress()->reached));
  }
  const Assessment now = moment.assess_collected(*record, member.routing);
  if (now.silence) {
    const Silence::Reason reason = now.silence->reason;
    if (member.routing.silence || reason == Silence::Reason::kMaintenance) return Standing::kNone;
    if (reason == Silence::Reason::kDelay) return Standing::kAll;
  } else if (now.attention == Attention::kEscalating) {
    return Standing::kAll;
  }
  return if_told(now.attention == Attention::kUnattended ? Standing::kSamePolicy
                                                         : Standing::kNamed);
}

bool CutOffPage::release_next(const AlertConfig& config) {
  const Moment moment(context_, config, future_times_);
  const auto quietness = [&](const Member& one) {
    return std::tuple(!one.routing.is_urgent, urgency_rank(config.settings, one.routing.severity));
  };
  std::set<std::string> waiting;
  for (const auto& [name, member] : members_) {
    if (member.waits) waiting.insert(name);
  }
  std::vector<const Member*> raised;
  for (auto& [name, member] : members_) {
    if (member.waits) continue;
    member.standing = standing_of(heartbeat_record_key(name), member, moment);
    woken_.merge(member.woken);
    if (member.standing == Standing::kAll) member.named = waiting;
    raised.push_back(&member);
  }
  if (!lone_key_.empty()) lone_.standing = standing_of(lone_key_, lone_, moment);
  if (lone_.standing == Standing::kAll) lone_.named = waiting;
  if (!lone_.woken.empty()) raised.push_back(&lone_);
  Member* next = nullptr;
  for (const std::string& name : waiting) {
    Member& member = members_.at(name);
    const bool is_covered = std::ranges::any_of(raised, [&](const Member* one) {
      return quietness(*one) <= quietness(member) && one->stands_for(name, member) &&
             (one != &lone_ ||
              std::ranges::includes(lone_.woken, first_people_of(member.routing, moment.around())));
    });
    if (!is_covered && (next == nullptr || quietness(member) < quietness(*next))) next = &member;
  }
  if (next == nullptr) return false;
  next->waits = false;
  next->named = std::move(waiting);
  return true;
}

std::vector<std::string> CutOffPage::review(const std::function<const AlertConfig*()>& config) {
  const Isolation isolation = context_.isolation();
  gets_beats_ &= isolation.is_cut_off;
  if (!isolation.is_cut_off) {
    lone_key_.clear();
    lone_ = {};
    woken_.clear();
  }
  std::vector<std::string> due;
  if (members_.empty() || context_.now().steady < review_at_) return due;
  review_at_ = context_.now().steady + kCutOffReviewEvery;
  if (isolation.is_returning) return due;
  const AlertConfig* loaded = config();
  if (!isolation.is_cut_off || gets_beats_ || loaded == nullptr) {
    for (const auto& [name, member] : std::exchange(members_, {})) due.push_back(name);
    return due;
  }
  const bool releases = release_next(*loaded);
  const std::string now = text();
  if (std::exchange(reviewed_text_, now) == now && !releases) return due;
  for (const auto& [name, member] : members_) {
    if (!member.waits) due.push_back(name);
  }
  return due;
}

}  // namespace slack::alerts
