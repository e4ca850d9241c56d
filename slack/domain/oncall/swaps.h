// A person asks for someone to cover their duties in a schedule, and a colleague accepts.
//
// The request is a Swap at "s/<id>" in the document at schedule_key(). Accepting it adds an
// override that replaces the person, and whose id begins with the request's. If two colleagues
// accept during a partition, the first override leaves nothing for the second to replace. An
// acceptance outlasts a concurrent withdrawal. Whoever is on call has thus agreed to it.
//
// Each absence is such a request too, with the absence's id, in every schedule in which the person
// leaves a duty. It is not stored here, so it also covers the duties that arise later.
#pragma once

#include <string>
#include <tuple>
#include <vector>

#include "slack/domain/oncall/duties.h"

namespace slack::oncall {

struct Swap {
  std::string person;
  crdt::WallTime start;
  crdt::WallTime end;
  crdt::WallTime asked_at{};
  std::string id{};
  std::vector<Override> acceptances{};  // The first one counts.
  bool is_absence = false;

  static auto fields(auto& self) {
    return std::tie(self.person, self.start, self.end, self.asked_at);
  }

  [[nodiscard]] bool is_open() const { return acceptances.empty(); }
};

// They have no acceptances.
[[nodiscard]] std::vector<Swap> stored_swaps(const crdt::Document& document);
void erase_swaps_of(crdt::Edit& edit, const std::string& person);

// The requests of one schedule that have not ended. Errors are for the user.
class Swaps {
 public:
  // The arguments must outlive this object. `schedule` is the result of OnCallSetup::schedule().
  Swaps(FeatureContext& context, OnCallSetup& setup, std::string name, const Schedule& schedule);

  // By their start.
  [[nodiscard]] const std::vector<Swap>& all() const { return swaps_; }
  // Returns nullptr if there is none.
  [[nodiscard]] const Swap* find(const std::string& id) const;

  // Repeating an id, or an acceptance, changes nothing.
  [[nodiscard]] crdt::Result<void> ask(Swap swap);
  [[nodiscard]] crdt::Result<void> accept(const Swap& swap, const std::string& colleague);
  [[nodiscard]] crdt::Result<void> withdraw(const Swap& swap);

  // Returns what a colleague would take over, up to 100 days of it.
  [[nodiscard]] Duties duties_in(const Swap& swap) const;

 private:
  [[nodiscard]] bool is_away_for(const Duties& duties, const std::string& colleague) const;
  // Whether all of the duties are those of the colleague's own backup.
  [[nodiscard]] bool is_on_call_for(const Duties& duties, const std::string& colleague) const;
  void add_acceptances(Swap& swap) const;

  FeatureContext& context_;
  OnCallSetup& setup_;
  std::string name_;
  const Schedule& schedule_;
  crdt::WallTime now_;
  std::vector<Swap> swaps_;
};

}  // namespace slack::oncall
