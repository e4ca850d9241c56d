// Works out from the operators' requests who may be on call at each moment.
//
// Peers can disagree, because their clocks differ or a change is on its way. The answer then has
// everything that some running peer may believe.
#pragma once

#include <array>
#include <bitset>
#include <string_view>
#include <vector>

#include "simulation/paging/ledger.h"
#include "simulation/plan/on_call.h"

namespace simulation {

using PagedPeople = std::bitset<kPagedPeople.size()>;  // Bit 0 stands for nobody.
using PagedPolicies = std::bitset<kPagedPolicies.size()>;

// Returns the position in kPagedPeople, or 0.
[[nodiscard]] std::size_t index_of_person(std::string_view person);

struct Rota {
  std::vector<bool> configured{};  // By peer: whether it surely has the settings.
  bool unknown = false;            // A running peer may have only a part of them.
  std::array<PagedPeople, kPagedRoles> people{};
  PagedPeople gone{};     // Surely deactivated.
  PagedPeople leavers{};  // Possibly deactivated.
  PagedPolicies web{};    // What the rule of the team "web" may name.

  [[nodiscard]] const PagedPeople& of(PagedRole role) const {
    return people.at(static_cast<std::size_t>(role));
  }
  [[nodiscard]] bool surely_staffed(PagedRole role) const { return !of(role)[0] && of(role).any(); }
  [[nodiscard]] bool maybe_staffed(PagedRole role) const { return (of(role) >> 1).any(); }
  // A critical alert without a rule is like one whose policy does not exist.
  [[nodiscard]] PagedPolicies policies_of(std::string_view team, bool critical) const;
};

// Returns one for each moment of the ledger.
[[nodiscard]] std::vector<Rota> rotas_of(const PagingLedger& ledger);

}  // namespace simulation
