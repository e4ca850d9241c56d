// A playbook: what to do for an incident, and when. See docs/guides/playbooks.md.
#pragma once

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/base/text/labels.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/oncall/entries/matcher.h"

namespace slack::incident {

inline constexpr std::size_t kPlaybookTasksMax = 30;  // More than a board shows.
inline constexpr std::string_view kLeadRole = "lead";

// People who are looked up when the playbook runs.
struct Party {
  enum class Kind { kPerson, kTeam, kOnCall };

  Kind kind = Kind::kPerson;
  std::string name{};  // For kOnCall: a target, or "" for the incident's service.
};

struct PresetTask {
  std::string text;  // Markup.
  std::vector<std::string> assignees{};
  std::string pattern{};  // Plain text with placeholders. If set, it replaces `text`.
  std::string role{};
  std::optional<Party> on_call{};
};

struct PresetLink {
  std::string title;  // Plain text.
  std::string url;

  static auto fields(auto& self) { return std::tie(self.title, self.url); }
};

// What `match` tests, and what placeholders insert.
struct IncidentTraits {
  std::string service{};
  std::string severity{};  // A name.
  std::string phase{kInvestigating};
  Labels labels{};
  std::vector<std::string> other_service_names{};  // It has had them, or has one now.
  std::string short_id{};
};

struct Playbook {
  std::string name;
  std::set<std::string, std::less<>> severities{};  // Setting one of them runs the playbook.
  std::vector<PresetTask> tasks{};
  std::string page{};  // The policy that it pages, if any.
  std::optional<oncall::Matcher> match{};
  std::vector<Party> invite{};
  std::vector<std::string> announce{};  // Channels.
  std::vector<PresetLink> links{};      // Their addresses and `call` can have placeholders.
  std::string call{};
  std::chrono::seconds update_every{0};
  crdt::WallTime stored_at{};  // Of its latest edit.

  [[nodiscard]] bool has_effect() const;
  // Whether `severities` names the severity.
  [[nodiscard]] bool lists(const Settings& settings, std::string_view severity) const;
  // Whether it has `match`, and both that and any `severities` hold.
  [[nodiscard]] bool selects(const IncidentTraits& traits, const Settings& settings) const;
  // The names that decide whether it runs, such as "service" or that of a label.
  [[nodiscard]] std::set<std::string> conditions() const;
};

// Leaves the name empty.
[[nodiscard]] Playbook read_playbook(const ValueReader& root);

// Returns markup, in which the traits stay text.
[[nodiscard]] std::string fill_text(std::string_view pattern, const IncidentTraits& traits,
                                    const Settings& settings);
// Returns "" if a placeholder has no value, or the result is too long.
[[nodiscard]] std::string fill_address(std::string_view pattern, const IncidentTraits& traits,
                                       const Settings& settings);

}  // namespace slack::incident
