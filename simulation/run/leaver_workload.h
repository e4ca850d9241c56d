// Takes access away from people, while another peer changes something else in the same entry.
//
// Each person is an operator, has signed in, and holds an unused invitation. Some manage a team.
// After healing, every peer must show both changes. Someone who has left or was deleted is then
// added again, and neither the session nor the invitation may work.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "simulation/core/random_stream.h"
#include "simulation/run/workload.h"

namespace simulation {

class LeaverWorkload final : public Workload {
 public:
  explicit LeaverWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  struct Person {
    std::string handle;
    std::string route;       // Of the entry that changes.
    nlohmann::json removal;  // A merge patch for it. Null deletes it.
    std::string cookie{};
    std::string invitation{};
    // Whether a peer has confirmed each change.
    bool is_removed = false;
    bool is_edited = false;
  };
  using OnText = std::function<void(const std::string&)>;

  [[nodiscard]] NodeIndex any_peer();
  void add(Person& person, NodeIndex peer);
  // Both call `then` only on success: with the link's target, and with the cookie.
  void invite(const Person& person, NodeIndex peer, const OnText& then);
  void sign_in(const std::string& invitation, NodeIndex peer, const OnText& then);
  // Changes the entry as the peer has it, so that nobody knowingly undoes a removal.
  void change(const std::string& route, const nlohmann::json& patch, bool& is_confirmed);
  void check_entry(const Person& person, NodeIndex peer);
  void check_credentials(const Person& person, NodeIndex peer);
  void expect(bool holds, Check check, const std::string& detail);

  WorkloadContext context_;
  RandomStream random_{context_.plan.options.seed, "leavers"};
  std::vector<Person> people_;
};

}  // namespace simulation
