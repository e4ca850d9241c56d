// The cases of a rehearsal. Each is a scenario. See docs/design/rehearsals.md.
#pragma once

#include <chrono>
#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "crdt/base/result.h"
#include "node/demo/language/line.h"
#include "slack/domain/oncall/contacts/contact.h"
#include "slack/domain/rehearsal/copy.h"

namespace simulation::rehearsal {

using slack::rehearsal::Chain;
using slack::rehearsal::Copy;
using slack::rehearsal::Staffing;

inline constexpr const char* kRehearsedAlert = "RehearsedAlert";

// Something that can fail: a provider, a site, or a peer without a site.
struct Part {
  std::string name;            // Of the provider or the site. Empty for a peer.
  std::string label;           // Such as "Twilio" or "the site oslo".
  node::cli::PeerSet peers{};  // Empty for a provider.
};

using Outage = std::set<std::size_t>;  // Indexes of the parts that fail at once.

// The simulated cluster. One peer stands for all at its site that have the same providers.
struct Installation {
  std::vector<std::set<std::string>> providers{};  // Of peer 1, 2 and so on.
  std::vector<Part> parts{};

  // Returns no failure, each part, and for 2 also each pair.
  [[nodiscard]] std::vector<Outage> failures(int at_once) const;
  [[nodiscard]] bool loses_peer(const Outage& failure, int peer) const;
  [[nodiscard]] bool loses_all_peers(const Outage& failure) const;
  // Leaves out the providers that none of the chain's contacts uses.
  [[nodiscard]] Outage as_felt_by(const Chain& chain, Outage failure) const;
};

// Fails if a scenario cannot have that many peers.
[[nodiscard]] crdt::Result<Installation> installation_of(const Copy& copy);

// "Twilio" for "twilio".
[[nodiscard]] std::string label_of_provider(const std::string& name);
[[nodiscard]] std::vector<slack::oncall::Contact> contacts_in(const Chain& chain,
                                                              const std::string& handle);
[[nodiscard]] bool has_only_slack(const Chain& chain, const std::string& handle);

// A chain with one set of people, which is tried under each failure.
struct Night {
  const Chain* chain = nullptr;
  const Staffing* staffing = nullptr;
  std::size_t turn = 0;  // How many earlier alerts a step that takes turns has had.

  // The time of the scenario's first step. After the policy's delay, the staffing is on call.
  [[nodiscard]] crdt::WallTime begins() const;
  // How long the alert is watched, at most.
  [[nodiscard]] std::chrono::seconds length() const;
  // Whether the round outlasts the two hours for which it is watched.
  [[nodiscard]] bool is_cut_short() const;
};

[[nodiscard]] std::vector<Night> nights_of(const Copy& copy);

// A scenario has these three parts, in this order. The second ends with the alert.
[[nodiscard]] std::string setup_lines(const Installation& installation, const Night& night);
[[nodiscard]] std::string failure_lines(const Installation& installation, const Night& night,
                                        const Outage& failure);
[[nodiscard]] std::string closing_lines(const Night& night);

}  // namespace simulation::rehearsal
