#include "simulation/paging/rota.h"

#include <algorithm>
#include <set>
#include <string>

#include "simulation/paging/requests.h"

namespace simulation {
namespace {

// A value that one action changes and kConfigure resets.
class PagingSetting {
 public:
  PagingSetting(const PagingLedger& ledger, PagingAction action, const std::string& name = {})
      : writes_(ledger.attempts_of(action, name)) {
    if (writes_.empty()) return;
    for (const auto* reset : ledger.attempts_of(PagingAction::kConfigure)) writes_.push_back(reset);
  }

  // Returns the names of the steps that may be in force. "" stands for the initial value.
  [[nodiscard]] std::set<std::string_view> values(const PagingMoment& moment,
                                                  const std::vector<NodeIndex>& peers) const {
    std::set<std::string_view> found;
    for (const PagingAttempt* write : writes_) {
      const auto may_have = [&](NodeIndex peer) {
        return std::ranges::none_of(writes_, [&](const PagingAttempt* later) {
          return later->follows(*write) && moment.is_sure(peer, *later);
        });
      };
      if (write->sent > moment.at + kMomentEvery || found.contains(write->step.name)) continue;
      if (std::ranges::any_of(peers, may_have)) found.insert(write->step.name);
    }
    if (found.empty()) found.insert("");
    return found;
  }

 private:
  PagingAttempts writes_;
};

// The override of a person who has left may give way to the rotation.
PagedPeople maybe_on_call(const PagedSchedule& schedule, const PagingAttempts& overrides,
                          const PagedPeople& leavers, const PagingMoment& moment,
                          const std::vector<NodeIndex>& peers) {
  const ClockRange clock{moment.clock.low, moment.clock.high + kMomentEvery};
  PagedPeople people;
  bool overridden = false;
  for (const PagingAttempt* one : overrides) {
    const crdt::WallTime start = planned_start(one->step);
    const crdt::WallTime end = std::chrono::floor<std::chrono::seconds>(start + one->step.lasts);
    if (one->step.name != schedule.name || one->sent > moment.at + kMomentEvery) continue;
    if (clock.high < start || clock.low >= end) continue;
    people.set(index_of_person(one->step.person));
    if (leavers[index_of_person(one->step.person)]) continue;
    overridden |=
        clock.low >= std::max(start, one->clock.high) && clock.high < end &&
        std::ranges::all_of(peers, [&](NodeIndex peer) { return moment.is_sure(peer, *one); });
  }
  if (overridden) return people;
  const auto turn_at = [&](crdt::WallTime time) {
    return static_cast<std::size_t>((time - (kRunBegins + schedule.handoff - 1h)) / 1h);
  };
  const std::size_t turn = turn_at(clock.low);
  people.set(index_of_person(schedule.participants.at(turn % 2)));
  if (turn_at(clock.high) != turn)
    people.set(index_of_person(schedule.participants.at(1 - turn % 2)));
  return people;
}

class RotaReader {
 public:
  explicit RotaReader(const PagingLedger& ledger)
      : settings_(ledger.attempts_of(PagingAction::kConfigure)),
        overrides_(ledger.attempts_of(PagingAction::kOverride)),
        route_(ledger, PagingAction::kRoute),
        second_(ledger, PagingAction::kAssign) {
    for (const std::string_view person : kPagedPeople) {
      if (!person.empty()) leavers_.emplace_back(ledger, PagingAction::kLeave, std::string(person));
    }
  }

  [[nodiscard]] Rota at(const PagingMoment& moment) const {
    Rota rota;
    std::vector<NodeIndex> peers;
    for (NodeIndex peer = 0; peer < moment.peers.size(); ++peer) {
      rota.configured.push_back(std::ranges::any_of(
          settings_, [&](const PagingAttempt* one) { return moment.is_sure(peer, *one); }));
      if (!moment.peers[peer].running) continue;
      rota.unknown |= !rota.configured.back();
      if (rota.configured.back()) peers.push_back(peer);
    }
    if (peers.empty()) peers.push_back(0);  // It has nothing, so it may believe anything.
    PagedPeople& leavers = rota.leavers;
    for (std::size_t person = 1; person < kPagedPeople.size(); ++person) {
      const auto values = leavers_[person - 1].values(moment, peers);
      leavers[person] = values.contains(kPagedPeople.at(person));
      rota.gone[person] = !values.contains("");
    }
    const auto people = [&](PagedRole role) -> PagedPeople& {
      return rota.people.at(static_cast<std::size_t>(role));
    };
    for (const PagedSchedule& schedule : kPagedSchedules) {
      people(schedule.role) = maybe_on_call(schedule, overrides_, leavers, moment, peers);
    }
    for (const std::string_view person : second_.values(moment, peers)) {
      people(PagedRole::kSecond).set(index_of_person(person.empty() ? "U4" : person));
    }
    people(PagedRole::kTwice).set(index_of_person("U8"));
    people(PagedRole::kFallback).set(index_of_person("U9"));
    for (const std::string_view name : route_.values(moment, peers)) {
      for (std::size_t i = 0; i < kPagedPolicies.size(); ++i) {
        if (kPagedPolicies.at(i).name == (name.empty() ? "team" : name)) rota.web.set(i);
      }
    }
    for (PagedPeople& one : rota.people) {
      if ((one & leavers).any()) one.set(0) &= ~rota.gone;
    }
    return rota;
  }

 private:
  PagingAttempts settings_;
  PagingAttempts overrides_;
  PagingSetting route_;
  PagingSetting second_;
  std::vector<PagingSetting> leavers_;  // From U1 on.
};

}  // namespace

std::size_t index_of_person(std::string_view person) {
  const auto* found = std::ranges::find(kPagedPeople, person);
  return found == kPagedPeople.end() ? 0 : static_cast<std::size_t>(found - kPagedPeople.begin());
}

PagedPolicies Rota::policies_of(std::string_view team, bool critical) const {
  if (team == "web") return web;
  PagedPolicies found;
  for (std::size_t i = 0; i < kPagedPolicies.size(); ++i)
    found[i] = kPagedPolicies.at(i).team == policy_team_of(team) ||
               (team == "both" && std::ranges::contains(kTeamsOfBoth, kPagedPolicies.at(i).team));
  if (found.none() && critical) found.set(kPagedPolicies.size() - 1);
  return found;
}

std::vector<Rota> rotas_of(const PagingLedger& ledger) {
  const RotaReader reader(ledger);
  std::vector<Rota> rotas;
  rotas.reserve(ledger.moments.size());
  for (const PagingMoment& moment : ledger.moments) rotas.push_back(reader.at(moment));
  return rotas;
}

}  // namespace simulation
