// An incident that exists only in memory. The production code runs its commands and draws it, but
// no statistic, webhook or playbook sees it.
#pragma once

#include <string>
#include <vector>

#include "slack/workspace/feature/slack_feature.h"
#include "slack/workspace/view/forms.h"
#include "slack/workspace/view/home.h"

namespace slack::selftest {

class ScratchIncident {
 public:
  // Declares it, with two tasks. The context must outlive it.
  explicit ScratchIncident(FeatureContext& context);

  // Runs what follows `/ir`, and returns the reply.
  Message run(const std::string& text);
  // Adds more text than any message can show.
  void fill();

  [[nodiscard]] MessageText board() const;
  [[nodiscard]] incident::HomeEntry home_entry() const { return {id_, document_, true}; }

 private:
  FeatureContext& context_;
  incident::ChannelId id_{"T0", "C0"};
  crdt::Document document_;
  std::uint64_t requests_ = 0;
};

// Adds the inputs for a declaration's choices to `values`.
[[nodiscard]] incident::FormValues declaration_inputs(const incident::FormChoices& choices,
                                                      incident::FormValues values);

// One for each kind of message and view of an incident.
[[nodiscard]] std::vector<SlackSample> incident_samples();

}  // namespace slack::selftest
