// Pages the policies that alerts ask for.
//
// An alert joins a page of its policy that has a step to come. Otherwise it starts another. A page
// stops when all of its alerts have ended. Alerts that are in maintenance share pages only with
// each other.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/features/alerts/group.h"

namespace slack::alerts {

// `severity` is the alert's, and may be null.
[[nodiscard]] std::set<std::string> policies_for(const Rule& rule, const Severity* severity);

// An alert's request for a page.
struct PageRequest {
  std::string policy;
  FiringId firing;
  std::string text;  // Markup.
  Labels labels{};
  // It raises the incident's severity, and so does not wait for the next step of an earlier page.
  bool raises = false;
  // The timeline has no room for it, so its repeats and its end cannot be recognized. It pages only
  // if it began after the policy's latest page and acknowledgement, and its page stops only when
  // the whole group has ended.
  bool unlisted = false;
};

// `policy_steps` counts the policy's steps with their repetitions.
void page_for_alert(Draft& draft, const PageRequest& request, std::size_t policy_steps,
                    const oncall::Maintenance& maintenance);

// Adds the alert to the pages that its rule's playbook has just started, so that they are held.
void join_playbook_pages(crdt::Edit& edit, const FiringId& id, const Labels& labels);

// Stands for all unlisted alerts of a page, in place of a firing's text.
inline constexpr std::string_view kUnlistedFirings = "unlisted";

// Marks the firings as over in every page in which they still fire.
void end_firings_in_pages(crdt::Edit& edit, const std::set<std::string>& firings);

}  // namespace slack::alerts
