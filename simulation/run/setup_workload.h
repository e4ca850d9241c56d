// Renames schedules and a team while another peer adds an override or replaces the manager, and
// changes the cluster's settings on several peers at once. After healing, every peer must have each
// change that was confirmed.
#pragma once

#include <array>
#include <string>
#include <utility>

#include "simulation/core/random_stream.h"
#include "simulation/run/workload.h"

namespace simulation {

class SetupWorkload final : public Workload {
 public:
  explicit SetupWorkload(WorkloadContext context) : context_(std::move(context)) {}

  void schedule() override;
  void audit(const HealedCluster& healed) override;

 private:
  // Each flag says whether a peer has confirmed that change.
  struct Entry {
    std::string name;
    bool is_added = false;
    bool is_renamed = false;
    bool is_changed = false;  // Under its first name.
  };

  void schedule_settings();
  // A success confirms it if the response has `text` in it.
  void send_at(Time at, const AdminClient::Question& question, bool& is_confirmed,
               const char* text = "");
  // Expects that the member `key` of the response to a GET has `text` in it.
  void expect_at(NodeIndex peer, const std::string& target, const char* key, const char* text,
                 Check check);

  WorkloadContext context_;
  RandomStream random_{context_.plan.options.seed, "setup"};
  std::array<Entry, 2> schedules_{{{"spare1"}, {"spare2"}}};
  Entry team_;
  bool has_provider_ = false;
  bool has_long_retention_ = false;
  bool has_short_retention_ = false;
  bool has_console_url_ = false;
  bool has_links_url_ = false;
};

}  // namespace simulation
