// A page that a person starts in an incident (rule 10).
#pragma once

#include <string>

#include "tests/node/sequences/rules/round.h"

namespace tests::sequences {

class PersonsPage {
 public:
  PersonsPage(World& world, const Event& event);

  // Returns false if the rules do not say what the command does.
  bool obey(World& world, const Event& event);
  void run(World& world);

  void add_thresholds(Thresholds& thresholds) const;
  [[nodiscard]] std::string state() const;

 private:
  Person sender_;
  Round round_;
  bool has_ended_ = false;
  Time pause_ends_at_ = kNever;  // Set while the incident is resolved.
};

}  // namespace tests::sequences
