// Reads what users can see of a run, through the API and the fake Slack.
//
// Ids and numbers differ between two runs. A task or a note is therefore known by its first text,
// and an incident by its channel and its place among that channel's incidents.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/demo/interpreter/backend.h"
#include "simulation/scenario/differences.h"

namespace simulation {

inline constexpr const char* kFirstTaskKey = "the first task of ";

struct VisibleNote {
  std::string id;
  std::string text;
};

struct VisibleIncident {
  std::string key;
  std::map<std::string, std::string> task_numbers{};  // By key.
  std::map<std::string, VisibleNote> notes{};         // By key.
};

// An alert, or a page that a person has started.
struct VisibleFiring {
  std::string since;
  std::string severity{};
  std::string alert{};         // Its id.
  bool is_from_merge = false;  // It began only then, so it can be at an earlier step.
};

// Each side of a partition can start a page for the same target, so several can have one key.
struct VisiblePage {
  std::string key;
  bool rings = false;
};

struct VisibleState {
  Observables facts;
  std::vector<Telling> conflicts;
  std::map<std::string, std::vector<VisibleIncident>> incidents;  // By channel_key(), oldest first.
  std::map<std::string, VisibleFiring> firings;                   // By key.
  std::map<std::string, VisiblePage> pages;                       // By id.
  std::string unread;  // A path for which the API gave an error.
};

class Onlooker {
 public:
  // `requested_pages` gets the keys of the pages that people start. The onlookers of two runs share
  // it, because a playbook's page is Muster's own if only a merge has selected that playbook.
  Onlooker(node::cli::ClusterBackend& backend, const node::cli::Cast& cast,
           std::set<std::string>& requested_pages)
      : backend_(backend), cast_(cast), requested_pages_(requested_pages) {}

  // REQUIRES a running peer.
  [[nodiscard]] VisibleState look_at(int peer);
  // What Muster's messages say about disagreements. Replies are not included.
  [[nodiscard]] std::vector<Telling> tellings();
  // The key of a channel is its name, without the random ending of one that Muster has created.
  [[nodiscard]] std::string channel_key(const std::string& id);

 private:
  // A relative path is below /api/v1. The result is valid until the next call with this path.
  // It is null after an error.
  const nlohmann::json& get(const std::string& path);
  [[nodiscard]] std::string person(const nlohmann::json& id_or_person) const;
  [[nodiscard]] const std::string& first_text_of(const std::string& id, const std::string& text);
  void add(const std::string& key, Observable fact);
  void add_answer(const std::string& key, const std::string& name, const std::string& value,
                  const std::string& until, const nlohmann::json& paged);

  void read_incidents();
  void read_fields(const nlohmann::json& incident, const std::string& key);
  void read_tasks(const std::string& path, const nlohmann::json& incident, VisibleIncident& into);
  void read_texts(const std::string& path, VisibleIncident& into);
  void read_pages(const nlohmann::json& incident, const std::string& key);
  void read_alerts();
  void read_settings();
  void read_schedules();
  void read_announcements();
  void read_personas();

  node::cli::ClusterBackend& backend_;
  const node::cli::Cast& cast_;
  std::set<std::string>& requested_pages_;
  int peer_ = 0;
  VisibleState state_;
  std::map<std::string, std::string> first_texts_;  // By id.
  std::map<std::string, std::size_t> text_uses_;    // How many began with each text.
  std::map<std::string, std::pair<std::string, nlohmann::json>> bodies_;  // The last, by path.
};

}  // namespace simulation
