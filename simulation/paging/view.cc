#include "simulation/paging/view.h"

#include <algorithm>
#include <stdexcept>

#include "crdt/document/path.h"
#include "crdt/repository/repository.h"
#include "simulation/plan/paging.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/features/alerts/events/receive.h"
#include "slack/features/alerts/heartbeats/heartbeat.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/timeline_key.h"

namespace simulation {
namespace {

// Returns nothing if `read` throws.
template <class Read>
auto try_reading(node::Store& store, Read read) {
  std::optional<decltype(read(std::declval<crdt::Repository&>()))> result;
  try {
    crdt::Repository repository;
    repository.use(store.begin());
    result = read(repository);
  } catch (const std::exception&) {
    result.reset();
  }
  store.abort();
  return result;
}

template <class Visit>
void for_each_paged_incident(crdt::Repository& repository, Visit visit) {
  for (const std::string& key : repository.document_keys("channel/default/", {}, SIZE_MAX)) {
    const auto id = slack::incident::ChannelId::from_key(key).value();
    if (!id.is_placeholder()) continue;
    const crdt::Document document = repository.copy_of(key).value();
    visit(id, document, read_incident(document, id));
  }
}

// The zone of a key or a heartbeat comes from the plan, in case the page has lost its labels.
std::vector<StoredPage> read_stored_pages(const Plan& plan, crdt::Repository& repository) {
  std::map<std::string, std::string> zones = zones_by_name(plan, PagingAction::kTrigger);
  zones.merge(zones_by_name(plan, PagingAction::kBeat));
  std::vector<StoredPage> pages;
  for_each_paged_incident(repository, [&](const auto& id, const auto& document, const auto& one) {
    for (slack::incident::Page& page : slack::incident::read_pages(document)) {
      StoredPage stored{id.name(), std::string(one.title.value()), one.merged_into.has_value()};
      const auto planned = zones.find(stored.source);
      for (const auto& [alert, labels] : page.listed_alerts) {
        stored.firing[alert] = planned != zones.end()
                                   ? planned->second
                                   : std::string(slack::label_value(labels, "zone"));
      }
      crdt::for_each_below(document, slack::incident::page_path(page.id, "alert"),
                           [&](const auto&, auto, std::string_view name) {
                             stored.alerts.insert(crdt::unescape_part(name));
                           });
      for (const crdt::Leaf& leaf : document.at(slack::incident::page_path(page.id, "held"))) {
        stored.held_by.insert(slack::unpack<slack::incident::PageHold>(leaf.value).window);
      }
      stored.page = std::move(page);
      pages.push_back(std::move(stored));
    }
  });
  return pages;
}

void read_stored_beats(crdt::Repository& repository, PagingView& view) {
  std::map<std::string, std::string>& beats = view.beats;
  const std::string_view prefix = slack::alerts::kHeartbeatConfigPrefix;
  for (const std::string& key : repository.document_keys(prefix, {}, SIZE_MAX)) {
    const std::string name = key.substr(prefix.size());
    const crdt::Document declared = repository.copy_of(key).value();
    const crdt::Document beat =
        repository.copy_of(std::string(slack::alerts::kBeatKeyPrefix) + name).value();
    for (const crdt::Leaf& leaf : declared.leaves())
      beats[name] += std::to_string(leaf.timestamp.micros);
    crdt::WallTime last;
    for (const crdt::Leaf& leaf : beat.at("at")) {
      beats[name] += leaf.value;
      last = std::max(last, slack::unpack<crdt::WallTime>(leaf.value));
    }
    for (const crdt::Leaf& leaf : beat.at("missed")) {
      if (slack::unpack<crdt::WallTime>(leaf.value) == last) view.missed.insert(name);
    }
  }
}

std::set<std::string> unended_alerts(crdt::Repository& repository,
                                     const std::vector<slack::incident::ChannelId>& parts) {
  using slack::incident::EventType;
  std::vector<crdt::Bytes> records;
  const auto keep = [&](crdt::BytesView, crdt::BytesView value) {
    records.emplace_back(value);
    return true;
  };
  for (const slack::incident::ChannelId& part : parts) {
    repository.scan_records(slack::timeline_prefix(part.incident_key()), keep).value();
  }
  std::set<std::string> fired;
  std::set<std::string> ended;
  for (const slack::incident::Activity& activity : slack::incident::to_history(records)) {
    for (const slack::incident::Event& event : activity.events) {
      if (event.type == EventType::kAlertFired) fired.insert(event.subject);
      if (event.type == EventType::kAlertResolved) ended.insert(event.subject);
    }
  }
  for (const std::string& alert : ended) fired.erase(alert);
  return fired;
}

}  // namespace

const slack::oncall::Window* PagingView::window(const std::string& id) const {
  const auto found = std::ranges::find(windows, id, &slack::oncall::Window::id);
  return found == windows.end() ? nullptr : &*found;
}

bool PagingView::covers(const std::string& zone, crdt::WallTime started_by,
                        crdt::WallTime ends_after) const {
  return std::ranges::any_of(windows, [&](const slack::oncall::Window& one) {
    return one.start < one.end && one.start <= started_by && ends_after < one.end &&
           std::ranges::count(one.match.at("zone"), zone) > 0;
  });
}

std::optional<PagingView> read_paging_view(const Plan& plan, node::Store& store) {
  return try_reading(store, [&](crdt::Repository& repository) {
    const slack::oncall::Maintenance maintenance(
        repository.copy_of(std::string(slack::oncall::kMaintenanceKey)).value());
    PagingView view{read_stored_pages(plan, repository), maintenance.windows(), {}};
    read_stored_beats(repository, view);
    return view;
  });
}

std::map<std::string, std::set<std::string>> read_firing_alerts(node::Store& store) {
  auto firing = try_reading(store, [](crdt::Repository& repository) {
    std::map<std::string, std::set<std::string>> found;
    for_each_paged_incident(repository, [&](const auto& id, const auto& document, const auto& one) {
      if (one.merged_into || !one.open()) return;
      std::vector<slack::incident::ChannelId> parts = slack::incident::sources_of(document);
      parts.push_back(id);
      found[std::string(one.title.value())].merge(unended_alerts(repository, parts));
    });
    return found;
  });
  if (!firing) throw std::runtime_error("the incidents of a healed peer cannot be read");
  return *std::move(firing);
}

std::optional<crdt::VersionVector> read_key_version(node::Store& store, const std::string& key) {
  return try_reading(store, [&](crdt::Repository& repository) {
    const std::string actor = slack::alerts::event_actor("generic");
    return crdt::VersionVector(
        repository.copy_of(slack::alerts::key_state_key(actor, "operator", key)).value().version());
  });
}

}  // namespace simulation
