// Gives people's commands to Muster by each way that there is, and records what they cover.
#pragma once

#include <string>
#include <vector>

#include "simulation/long_run/actors/console.h"
#include "simulation/long_run/check/ledger.h"

namespace simulation::long_run {

class Answers {
 public:
  Answers(Ledger& ledger, Peer& peer, Console& console)
      : ledger_(ledger), peer_(peer), console_(console) {}

  // Takes the verb kSay. Returns what has happened, or "" if nothing has.
  std::string say(const Event& event);

 private:
  // An alert that a command may have applied to.
  struct Target {
    std::string problem;
    Version version;
    bool is_sure = false;
  };

  // What a command has done, as far as its person can tell.
  struct Effect {
    std::string reply{};  // Empty if the command could not be given.
    std::vector<Target> targets{};
    std::string incident{};
  };

  [[nodiscard]] Effect press_link(const Event& event);
  [[nodiscard]] Effect reply_to_text(const Event& event);
  [[nodiscard]] Effect command_own_pages(const Event& event);
  [[nodiscard]] Effect command_alert(const Event& event);
  [[nodiscard]] Effect command_incident(const Event& event);
  // The alerts that the person has had a message about.
  [[nodiscard]] std::vector<Target> told_to(const std::string& person) const;
  // The alerts that a reply names, or may count.
  [[nodiscard]] std::vector<Target> covered_by(const std::string& reply,
                                               const std::string& person) const;
  void record(const Event& event, const Effect& effect);

  Ledger& ledger_;
  Peer& peer_;
  Console& console_;
};

}  // namespace simulation::long_run
