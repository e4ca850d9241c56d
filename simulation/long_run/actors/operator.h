// Applies, renames, backs up and restores, and stops, adds and removes peers.
#pragma once

#include <optional>
#include <string>

#include "simulation/long_run/actors/monitors.h"

namespace simulation::long_run {

class Operator {
 public:
  Operator(Ledger& ledger, Peer& peer, Monitors& monitors)
      : ledger_(ledger), peer_(peer), monitors_(monitors) {}

  // Sets ntfy for the cluster, applies the story's setup, and grants its senders' tokens. Fails if
  // Muster refuses the setup.
  [[nodiscard]] crdt::Result<void> set_up();

  // Takes the verbs kApply, kRename, kBackUp, kRestore and kRestart, and those that concern one
  // peer. Returns what has happened, or "" if nothing has.
  std::string act(const Event& event);

  // What the preview of the latest edit or rename said.
  [[nodiscard]] const nlohmann::json& effects() const { return effects_; }
  [[nodiscard]] bool was_warned() const { return !warnings_.empty(); }
  // When the stopped peer starts again.
  [[nodiscard]] Time starts_at() const { return peer_.is_running() ? Time::max() : starts_at_; }

 private:
  struct Backup {
    nlohmann::json file;
    Knowledge known;
    std::vector<Event> later_renames{};
  };

  // Sends the entries that differ from those of `stored`. After a success, the reply's text has
  // the new warnings.
  Reply apply(const nlohmann::json& stored, const nlohmann::json& file);
  std::string edit(const Event& event);
  std::string rename(const Event& event);
  std::string restore();

  Ledger& ledger_;
  Peer& peer_;
  Monitors& monitors_;
  std::optional<Backup> backup_;
  nlohmann::json warnings_;  // Of the latest apply.
  nlohmann::json effects_;
  Time starts_at_{0};
};

}  // namespace simulation::long_run
