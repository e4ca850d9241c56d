// Writes a group's alerts to the timelines of its incidents, and remembers that it has.
//
// Every request id derives from the group and the firing. Peers that record the same alert thus
// store the same request, and a timeline shows it once.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "slack/alerts/group.h"
#include "slack/alerts/rules.h"
#include "slack/incident/change/draft.h"

namespace slack::alerts {

// Per group. Deliveries are minutes late, not days.
inline constexpr std::size_t kEpisodesKept = 5;

// A firing with its text, in markup whose first line names it.
struct Report {
  FiringId id;
  std::string text;
};

struct Ending {
  FiringId id;
  crdt::WallTime end;
  std::string name{};  // Markup. If empty, it is taken from the timeline.
};

// What a new incident starts with.
struct Opening {
  std::string title;  // Markup.
  const Severity* severity = nullptr;
  Rule rule{};
};

class Recorder {
 public:
  // The context and the settings must outlive the recorder.
  Recorder(FeatureContext& context, const Settings& settings, std::string actor, Group group);

  [[nodiscard]] Group& group() { return group_; }
  [[nodiscard]] crdt::WallTime now() const { return now_; }

  // Returns the episode that begins at `start`, and declares its incident unless it exists. The
  // result is a closed episode if that incident has been closed. Invalidates other episodes.
  Episode& open(crdt::WallTime start, const Opening& opening);
  // Puts the firings that the episode lacks on its timeline, until it has `listed_max`. Returns how
  // many did not fit.
  std::size_t list(Episode& episode, const std::vector<Report>& reports, std::size_t listed_max);
  // Records an event about unlisted alerts, unless the episode has one of this `name`.
  void note_once(Episode& episode, const std::string& name, EventType type, std::string text);
  // Notes the end of each listed firing that it implies. Returns whether ending.id is listed.
  bool end(const Ending& ending);

  // The incident that was opened, and the last one that was changed.
  [[nodiscard]] const std::optional<ChannelId>& opened() const { return opened_; }
  [[nodiscard]] const std::optional<ChannelId>& changed() const { return changed_; }

  // Stores the group's document. Returns false if any write has failed. Repeating the work is safe.
  [[nodiscard]] bool finish();

 private:
  void declare(const ChannelId& id, const Opening& opening);
  void write(const ChannelId& id, const crdt::RequestId& request,
             const std::function<void(Draft&)>& change);
  void add_event(const Episode& episode, const std::string& mark, Event event);
  void remember(char kind, const Episode& episode, const std::string& name, std::string value = {});
  [[nodiscard]] std::string name_on_timeline(const Episode& episode, const FiringId& id);

  FeatureContext& context_;
  const Settings& settings_;
  std::string actor_;
  Group group_;
  crdt::WallTime now_;  // In whole seconds, like the times of the changes that people make.
  std::vector<std::pair<std::string, std::string>> marks_;  // Paths and values to store.
  std::map<ChannelId, History> histories_;
  std::optional<ChannelId> opened_;
  std::optional<ChannelId> changed_;
  bool adds_episode_ = false;
  bool failed_ = false;
};

}  // namespace slack::alerts
