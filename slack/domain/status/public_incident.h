// An incident or a maintenance as customers see it. See docs/reference/status-page.md.
//
// It is a set of updates, and everything else follows from those. Its document is "status/<id>":
//
//   u/<update id>   a PublicUpdate
//   t/<update id>   its corrected title
//   b/<update id>   its corrected body. A retry of the update's request cannot replace either.
//   source          the name of the internal incident that it reports, if any
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/runtime/feature/context.h"

namespace slack::status_page {

inline constexpr std::string_view kPublicSourcePath = "source";
inline constexpr std::size_t kPublicIdChars = 12;

// Updates store the numbers of these two. The names are Statuspage's.
enum class Stage : std::uint8_t {
  kInvestigating,
  kIdentified,
  kMonitoring,
  kResolved,
  kPostmortem,
  kScheduled,  // This and the following ones are for maintenance.
  kInProgress,
  kVerifying,
  kCompleted,
};
enum class Health : std::uint8_t {
  kOperational,
  kUnderMaintenance,
  kDegraded,
  kPartialOutage,
  kMajorOutage,
};

inline constexpr std::array<std::string_view, 9> kStageNames{
    "investigating", "identified",  "monitoring", "resolved", "postmortem",
    "scheduled",     "in_progress", "verifying",  "completed"};
inline constexpr std::array<std::string_view, 5> kHealthNames{
    "operational", "under_maintenance", "degraded_performance", "partial_outage", "major_outage"};

[[nodiscard]] std::string_view name_of(Stage stage);
[[nodiscard]] std::string_view name_of(Health health);
// "major_outage" becomes "Major outage".
[[nodiscard]] std::string label_of(std::string_view name);
// These ignore case, and take a space or a dash for an underscore. The second also takes a name's
// one distinct word, such as "major".
[[nodiscard]] std::optional<Stage> stage_named(std::string_view text);
[[nodiscard]] std::optional<Health> health_named(std::string_view text);

[[nodiscard]] inline bool is_maintenance(Stage stage) { return stage >= Stage::kScheduled; }
[[nodiscard]] inline bool is_final(Stage stage) {
  return stage == Stage::kResolved || stage == Stage::kPostmortem || stage == Stage::kCompleted;
}

using Healths = std::map<std::string, Health>;  // By component id.

// It repeats what has not changed, so that it is complete if the earlier ones are withdrawn.
struct PublicUpdate {
  crdt::WallTime order{};     // Later than that of every update that its publisher had.
  crdt::WallTime at{};        // Shown to readers.
  bool is_withdrawn = false;  // It then has only the two times.
  Stage stage = Stage::kInvestigating;
  std::string title{};  // Plain text, as is the body.
  std::string body{};
  Healths components{};
  crdt::WallTime starts{};  // The planned times of a maintenance.
  crdt::WallTime ends{};

  // These come from its leaf.
  std::string id{};
  crdt::Origin origin{};  // Never public.
  crdt::WallTime stored_at{};
  crdt::WallTime corrected_at{};  // Zero without a correction.

  static auto fields(auto& self) {
    return std::tie(self.order, self.at, self.is_withdrawn, self.stage, self.title, self.body,
                    self.components, self.starts, self.ends);
  }
};

// A time in which an incident gave components these states.
struct Spell {
  crdt::WallTime start;
  crdt::WallTime end;  // WallTime::max() if it has none yet.
  Healths components;
};

// An update as readers see it, or the start or the end that a maintenance has reached by itself.
struct Bulletin {
  std::string id;
  crdt::WallTime at;
  Stage stage;
  std::string_view body;  // Valid as long as the incident.
  crdt::WallTime corrected_at{};
};

struct PublicIncident {
  std::string id;
  std::vector<PublicUpdate> updates{};    // Those that are shown, the oldest first.
  std::vector<PublicUpdate> withdrawn{};  // In the same order.
  std::string source{};                   // Never public.

  [[nodiscard]] bool exists() const { return is_shown() || !withdrawn.empty(); }
  [[nodiscard]] bool is_shown() const { return !updates.empty(); }
  // Finds a withdrawn update too. Returns nullptr if there is none.
  [[nodiscard]] const PublicUpdate* find(std::string_view update) const;
  [[nodiscard]] crdt::WallTime changed_at() const;

  // The following REQUIRE is_shown().

  [[nodiscard]] const PublicUpdate& latest() const { return updates.back(); }
  [[nodiscard]] bool is_maintenance() const { return status_page::is_maintenance(latest().stage); }
  // A scheduled maintenance begins and ends by itself.
  [[nodiscard]] Stage stage_at(crdt::WallTime now) const;
  [[nodiscard]] bool is_active(crdt::WallTime now) const;
  [[nodiscard]] crdt::WallTime began_at() const;
  [[nodiscard]] std::optional<crdt::WallTime> ended_at(crdt::WallTime now) const;
  // The components as the updates have left them, whatever the time.
  [[nodiscard]] Healths components() const;
  // The worst state that each component has had.
  [[nodiscard]] Healths worst() const;
  [[nodiscard]] std::vector<Spell> spells() const;
  // The oldest first.
  [[nodiscard]] std::vector<Bulletin> bulletins(crdt::WallTime now) const;
};

[[nodiscard]] bool is_public_id(std::string_view text);
[[nodiscard]] std::string public_incident_key(std::string_view id);

[[nodiscard]] PublicIncident read_public_incident(const crdt::Document& document, std::string id);
// Fails while the document is corrupt.
[[nodiscard]] crdt::Result<PublicIncident> load_public_incident(FeatureContext& context,
                                                                const std::string& id);

void write_public_update(crdt::Edit& edit, const PublicUpdate& update);
// Writes the texts of `corrected` that differ from those of `shown`.
void write_correction(crdt::Edit& edit, const PublicUpdate& shown, const PublicUpdate& corrected);

}  // namespace slack::status_page
