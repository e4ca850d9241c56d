#include "slack/features/paging/crossings/crossing_notices.h"

#include <algorithm>
#include <span>

#include "slack/domain/alert/history_text.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/maintenance.h"
#include "slack/domain/status/public_incident.h"
#include "slack/features/paging/crossings/crossed_answers.h"
#include "slack/features/paging/crossings/crossed_changes.h"
#include "slack/features/paging/crossings/discovery.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

// For the other documents to arrive, such as the records of a page's alerts.
constexpr std::chrono::seconds kCrossingSettlesIn{3};
constexpr std::size_t kCrossedDecisionsNamedMax = 8;

std::optional<Home> home_with_key(std::string_view key) {
  const bool is_home = documents::kIncident.has(key) || documents::kServicePages.has(key);
  return is_home ? Home::from_key(key) : std::nullopt;
}

}  // namespace

work::Prefixes CrossingNotices::follows() const {
  return {documents::kIncident.prefix, documents::kServicePages.prefix, documents::kSchedule.prefix,
          documents::kMaintenance.prefix, documents::kPublicIncident.prefix};
}

bool CrossingNotices::changed(const work::Change& change) {
  if (!change.touch.has_crossed) return true;
  const std::string key(change.key);
  if (documents::kIncident.has(key)) {
    const auto document = context_.document(key);
    if (!document || !has_pages(**document)) return true;
  }
  queue_.set_row(key, change.row);
  queue_.wait_until(key, context_.now().steady + kCrossingSettlesIn);
  return true;
}

std::optional<crdt::Instant> CrossingNotices::tick() {
  return outboxes_.derive_from(queue_, [this](const std::string& key) { examine(key); });
}

void CrossingNotices::examine(const std::string& key) {
  if (watch_.config() == nullptr)
    return queue_.wait_until(key, context_.now().steady + work::kRepairWait);
  for (const Crossing& crossing : settle(key)) tell(key, crossing);
}

std::vector<Crossing> CrossingNotices::settle(const std::string& key) {
  if (const auto home = home_with_key(key)) return settle_answers(watch_, *home);
  const auto all =
      context_.inspect(key, [](const crdt::Document& one) { return read_decisions(one); });
  if (!all || all->size() < 2) return {};
  if (key == documents::kMaintenance.prefix) return settle_windows(context_, *all);
  const std::string name = key.substr(key.rfind('/') + 1);
  return documents::kSchedule.has(key) ? crossed_shifts(context_, name, *all)
                                       : crossed_publications(context_, name, *all);
}

void CrossingNotices::tell(const std::string& key, const Crossing& crossing) {
  const Decisions& all = crossing.decisions;
  std::set<std::string> people = crossing.concerned;
  for (const Decision& one : all) people.insert(one.by);
  for (const std::string& user : people) {
    if (!PersonId(user).is_person()) continue;
    const Addressee to(context_, outboxes_, user);
    std::string text(kCrossedHeading);
    for (const Decision& one : std::span(all).last(std::min(all.size(), kCrossedDecisionsNamedMax)))
      text += crdt::concat("\n• ", to.time(one.at), ": ", capitalized(alerts::party_text(one.by)),
                           " ", one.text, ".");
    to.tell({.kind = "crossing",
             .occasion = as_discovered(
                 context_, key,
                 {all.back().at, crdt::request_id_of({"crossing", pack(all.back().id), user})}),
             .title = "Two changes have crossed",
             .text = crdt::concat(text, "\nNow: ", crossing.outcome(to)),
             .console_path = crossing.console_path});
  }
}

}  // namespace slack::paging
