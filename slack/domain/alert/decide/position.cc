#include "slack/domain/alert/decide/position.h"

#include <string_view>
#include <tuple>

namespace slack::alerts {

// Two peers can start a page for the same need, and all peers that have both choose the same one.
// A peer that lacks the later page follows the one that it has, unless an answer lies between them.
// Otherwise peers that lag would keep replacing each other's pages at the first step.
const PageEntry* latest_page(const PageEntries& pages, bool is_fallback) {
  const auto order = [](const PageEntry* one) {
    return std::tuple(one->number, goes_on(*one), std::string_view(one->page));
  };
  const PageEntry* latest = nullptr;
  const PageEntry* known = nullptr;
  for (const PageEntry* entry : pages) {
    if (entry->is_fallback != is_fallback) continue;
    if (latest == nullptr || order(latest) < order(entry)) latest = entry;
    if (entry->progress() == nullptr && !entry->begins_again) continue;
    if (known == nullptr || order(known) < order(entry)) known = entry;
  }
  return known != nullptr && goes_on(*known) && !known->progress()->hold ? known : latest;
}

Position position_of(const PageEntry* entry) {
  if (entry == nullptr) return NotStarted{};
  const Progress* page = entry->progress();
  if (page == nullptr) return Missing{*entry};
  const KnownPage known{*entry, *page};
  if (page->hold) return Held{known};
  if (page->ran_out_at) return RanOut{known};
  if (goes_on(*entry)) return Running{known};
  return Interrupted{known};
}

const Progress* progress_in(const PageEntry* entry) {
  return entry == nullptr ? nullptr : entry->progress();
}

bool escalates(const PageEntry* entry) {
  return entry != nullptr && goes_on(*entry) && entry->progress()->is_running();
}

bool has_run_out(const PageEntry* entry) {
  const Progress* page = progress_in(entry);
  return page != nullptr && page->ran_out_at && !page->hold;
}

bool is_left_behind(const PageEntry& entry) {
  const Progress* page = entry.progress();
  return page != nullptr && page->is_waiting && !page->ran_out_at &&
         (entry.is_elsewhere || page->has_moved);
}

bool goes_on(const PageEntry& entry) {
  return entry.progress() != nullptr && entry.progress()->is_waiting && !is_left_behind(entry);
}

bool has_told_anyone(const PageEntry& entry) {
  return entry.version.is_quiet && entry.progress() != nullptr &&
         !entry.progress()->reached.empty();
}

}  // namespace slack::alerts
