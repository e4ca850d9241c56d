// The three promises of paging, checked against what the provider receives.
//
// 1. A message that is due is accepted within send_bound() while some peer that has the page runs
//    and can reach the provider.
// 2. No peer sends a message after it has stored an acknowledgement of its page.
// 3. Without faults, no message is accepted twice.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "simulation/cluster/cluster.h"
#include "simulation/core/failure.h"

namespace simulation {

// The workload's policy notifies one person in each step, and each person has these contacts.
inline constexpr Duration kPagingStepWait = 12s;
inline constexpr std::array<const char*, 2> kPagedPeople{"U1", "U2"};
inline constexpr std::array<std::pair<const char*, Duration>, 2> kPagedContacts{
    {{"first", 0s}, {"later", 4s}}};

// The longest pause before a peer repeats a message, and a timeout on each of the other peers.
[[nodiscard]] inline Duration send_bound(std::size_t peers) { return 40s + 9s * peers; }

struct PageName {
  std::string incident;
  std::string page;

  auto operator<=>(const PageName&) const = default;
};

struct PageMessage {
  NodeIndex sender = 0;
  std::string person;
  std::string label;
  std::vector<PageName> pages;
};

class PagingChecks {
 public:
  PagingChecks(Cluster& cluster, const Scheduler& scheduler, Verdict& verdict)
      : cluster_(cluster), scheduler_(scheduler), verdict_(verdict), peers_(cluster.size()) {}

  // A peer has answered an alert that pages.
  void alert_accepted(const std::string& incident) { watched_.try_emplace(incident); }
  // Someone has sent an acknowledgement, which may or may not arrive.
  void answered(const std::string& incident) { watched_[incident].answered = true; }
  void attempted(const PageMessage& message, bool accepted);
  // Call it every second. `able` says which peers can send, apart from being up.
  void sample(const std::vector<bool>& able, bool calm);

  // Whether some message has still to be sent.
  [[nodiscard]] bool unfinished() const;

 private:
  struct Watched {
    bool answered = false;
    std::set<std::pair<std::string, std::string>> reached{};  // People and labels.
    std::map<NodeIndex, Time> held_since{};

    [[nodiscard]] bool finished() const {
      return answered || reached.size() == kPagedPeople.size() * kPagedContacts.size();
    }
  };
  struct PeerState {
    std::optional<std::uint64_t> life;
    Time able_since{};
  };

  void check_bound(const std::string& incident, const Watched& watched, NodeIndex peer);
  void fail(const char* kind, const char* property, const std::string& detail);

  Cluster& cluster_;
  const Scheduler& scheduler_;
  Verdict& verdict_;
  std::map<std::string, Watched> watched_;  // By incident.
  std::vector<PeerState> peers_;
  std::map<std::tuple<PageName, std::string, std::string>, Time> accepted_at_;
  Time troubled_at_{};
};

}  // namespace simulation
