#include "slack/features/history/query.h"

#include <algorithm>

#include "slack/base/text/ascii.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/oncall/typed_names.h"

namespace slack::history {

crdt::Result<void> FiringQuery::read_parameters(const Form& form) {
  oncall::OnCallSetup setup(context);
  present_service_ = oncall::read_renames(setup.reader()).present_service;
  for (const auto& field : form.fields()) {
    const std::string name(field.name);
    std::string value(trim(field.value));
    if (value.empty()) continue;
    if ((name == "service" || name == "team") && !caller.guest) {
      const auto key = oncall::entry_key(
          context, name == "team" ? oncall::kTeamKeys : oncall::kServiceKeys, value);
      if (!key) return crdt::Error(name + ": " + key.error().message);
      value = *key;
    }
    if (name == "service") {
      service_ = present_service_(to_lower(value));
    } else if (name == "team") {
      const auto team = oncall::Teams(setup).find(to_lower(value));
      if (caller.guest || !team) return crdt::Error("team: there is no team " + quote_typed(value));
      members_ = team->members;
      owned_ = oncall::Teams(setup).owned_by(to_lower(value));
    } else if (name == "since" || name == "until") {
      // An offset's plus sign arrives as a space unless it is encoded.
      if (value.contains('T')) std::ranges::replace(value, ' ', '+');
      const auto time = parse_rfc3339(value);
      if (!time) return crdt::Error(name + ": expected a time such as 2026-03-01T14:00:00Z");
      (name == "since" ? since : until) = *time;
    } else if (const auto taken = set(name, value); !taken) {
      return taken.error();
    }
  }
  if (until < since) return crdt::Error("until: this time is before `since`");
  return {};
}

bool FiringQuery::is_in_scope(const FiringRow& row) const {
  if (row.started >= until || (row.ended && *row.ended < since)) return false;
  if (!service_.empty() && to_lower(row.heading.service) != service_) return false;
  const auto is_member = [this](const PagedOne& one) { return members_.contains(one.person); };
  return !owned_ || std::ranges::any_of(row.paged, is_member) ||
         owned_->contains(row.heading.service) ||
         std::ranges::any_of(*owned_, [&](const std::string& name) {
           return incident::has_name(row.policies, name);
         });
}

bool FiringQuery::read(FiringIndex& index, Budget& budget) {
  constexpr std::size_t kRowsPerRead = 250;
  while (budget.left() > 0) {
    auto rows = index.read(position, kRowsPerRead);
    budget.spend(rows.size() * Budget::kRow);
    for (auto& [key, row] : rows) {
      position = std::move(key);
      row.heading.service = present_service_(row.heading.service);
      if (is_in_scope(row) && selects(row)) {
        const std::set<std::string> homes = incident::split_names(row.homes);
        const bool is_shown =
            !alerts::is_purged_firing(row.alert, homes, row.started, row.ended, context.cutoff()) &&
            access_.may_see(homes, row.heading.is_hidden);
        if (is_shown && !add(std::move(row))) return true;
      }
    }
    if (rows.size() < kRowsPerRead) return true;
  }
  return false;
}

}  // namespace slack::history
