#include "slack/domain/status/public_incident.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/base/text/ascii.h"
#include "slack/domain/incident/model/field.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::status_page {
namespace {

constexpr std::string_view kPublicUpdatesPath = "u";
constexpr std::array kCorrectedTexts{std::pair{"t", &PublicUpdate::title},
                                     std::pair{"b", &PublicUpdate::body}};

std::string spelled_as_name(std::string_view text) {
  std::string name = to_lower(trim(text));
  std::ranges::replace_if(name, [](char c) { return c == ' ' || c == '-'; }, '_');
  return name;
}

// A request that two peers have handled has two leaves. A withdrawal of either counts.
PublicUpdate read_public_update(const crdt::Leaf& winner, crdt::Document::Siblings leaves) {
  const auto withdrawal = std::ranges::find_if(
      leaves, [](const crdt::Leaf& one) { return unpack<PublicUpdate>(one.value).is_withdrawn; });
  const crdt::Leaf& leaf = withdrawal == leaves.end() ? winner : *withdrawal;
  auto update = unpack<PublicUpdate>(leaf.value);
  update.stage = std::min(update.stage, Stage::kCompleted);
  for (auto& [id, health] : update.components) health = std::min(health, Health::kMajorOutage);
  update.origin = leaf.origin;
  update.stored_at = incident::time_of(leaf.timestamp);
  return update;
}

void apply_corrections(const crdt::Document& document, PublicUpdate& update) {
  for (const auto& [folder, text] : kCorrectedTexts) {
    const crdt::Leaf* leaf = document.winner(crdt::child_path(folder, update.id));
    if (leaf == nullptr || update.is_withdrawn) continue;
    update.*text = leaf->value;
    update.corrected_at = std::max(update.corrected_at, incident::time_of(leaf->timestamp));
  }
}

Stage stage_of_update(const PublicUpdate& update, crdt::WallTime time) {
  if (update.stage != Stage::kScheduled || time < update.starts) return update.stage;
  return time < update.ends ? Stage::kInProgress : Stage::kCompleted;
}

// An update from the other side of a partition may not name all components.
void apply_public_update(const PublicUpdate& update, Healths& components) {
  for (const auto& [id, health] : update.components) components[id] = health;
  if (!is_final(update.stage)) return;
  for (auto& [id, health] : components) health = Health::kOperational;
}

}  // namespace

std::string_view name_of(Stage stage) { return kStageNames.at(static_cast<std::size_t>(stage)); }

std::string_view name_of(Health health) {
  return kHealthNames.at(static_cast<std::size_t>(health));
}

std::string label_of(std::string_view name) {
  std::string label(name);
  std::ranges::replace(label, '_', ' ');
  if (!label.empty()) label[0] = static_cast<char>(label[0] - 'a' + 'A');
  return label;
}

std::optional<Stage> stage_named(std::string_view text) {
  const auto* found = std::ranges::find(kStageNames, spelled_as_name(text));
  if (found == kStageNames.end()) return std::nullopt;
  return static_cast<Stage>(found - kStageNames.begin());
}

std::optional<Health> health_named(std::string_view text) {
  constexpr std::array<std::string_view, kHealthNames.size()> kWords{
      "ok", "maintenance", "degraded", "partial", "major"};
  const std::string name = spelled_as_name(text);
  if (name == "up" || name == "down")
    return name == "up" ? Health::kOperational : Health::kMajorOutage;
  for (std::size_t i = 0; i < kWords.size(); ++i) {
    if (name == kHealthNames.at(i) || name == kWords.at(i)) return static_cast<Health>(i);
  }
  return std::nullopt;
}

const PublicUpdate* PublicIncident::find(std::string_view update) const {
  for (const auto* list : {&updates, &withdrawn}) {
    const auto found = std::ranges::find(*list, update, &PublicUpdate::id);
    if (found != list->end()) return &*found;
  }
  return nullptr;
}

crdt::WallTime PublicIncident::changed_at() const {
  crdt::WallTime time;
  for (const auto* list : {&updates, &withdrawn}) {
    for (const PublicUpdate& update : *list)
      time = std::max({time, update.stored_at, update.corrected_at});
  }
  return time;
}

Stage PublicIncident::stage_at(crdt::WallTime now) const { return stage_of_update(latest(), now); }

bool PublicIncident::is_active(crdt::WallTime now) const {
  const Stage stage = stage_at(now);
  return !is_final(stage) && stage != Stage::kScheduled;
}

crdt::WallTime PublicIncident::began_at() const {
  if (!is_maintenance()) return updates.front().at;
  // The work can begin, or be canceled, before its planned time.
  crdt::WallTime start = latest().starts;
  for (auto one = updates.rbegin(); one != updates.rend() && one->stage != Stage::kScheduled; ++one)
    start = std::min(start, one->at);
  return start;
}

std::optional<crdt::WallTime> PublicIncident::ended_at(crdt::WallTime now) const {
  if (!is_final(stage_at(now))) return std::nullopt;
  crdt::WallTime end = latest().ends;
  auto one = updates.rbegin();
  for (; one != updates.rend() && is_final(one->stage); ++one) end = one->at;
  // A maintenance may have ended by itself before someone said so.
  return one != updates.rend() && one->stage == Stage::kScheduled ? std::min(end, one->ends) : end;
}

Healths PublicIncident::components() const {
  Healths all;
  for (const PublicUpdate& update : updates) apply_public_update(update, all);
  return all;
}

Healths PublicIncident::worst() const {
  Healths all;
  for (const PublicUpdate& update : updates) {
    for (const auto& [id, health] : update.components) all[id] = std::max(all[id], health);
  }
  return all;
}

std::vector<Spell> PublicIncident::spells() const {
  std::vector<Spell> all;
  Healths now;
  for (std::size_t i = 0; i < updates.size(); ++i) {
    const PublicUpdate& update = updates[i];
    apply_public_update(update, now);
    Spell spell{update.at, i + 1 < updates.size() ? updates[i + 1].at : crdt::WallTime::max(), now};
    if (update.stage == Stage::kScheduled) {
      spell.start = i == 0 ? update.starts : std::max(spell.start, update.starts);
      spell.end = std::min(spell.end, update.ends);
    }
    if (!is_final(update.stage) && spell.start <= spell.end) all.push_back(std::move(spell));
  }
  return all;
}

std::vector<Bulletin> PublicIncident::bulletins(crdt::WallTime now) const {
  std::vector<Bulletin> all;
  for (std::size_t i = 0; i < updates.size(); ++i) {
    const PublicUpdate& update = updates[i];
    all.push_back({update.id, update.at, stage_of_update(update, update.at), update.body,
                   update.corrected_at});
    const auto is_reached = [&](crdt::WallTime time) {
      return update.stage == Stage::kScheduled && update.at < time &&
             time <= (i + 1 < updates.size() ? updates[i + 1].at : now);
    };
    if (is_reached(update.starts))
      all.push_back(
          {update.id + 's', update.starts, Stage::kInProgress, "The maintenance has begun."});
    if (is_reached(update.ends))
      all.push_back(
          {update.id + 'e', update.ends, Stage::kCompleted, "The maintenance has ended."});
  }
  return all;
}

bool is_public_id(std::string_view text) {
  return text.size() == kPublicIdChars && text.find_first_not_of("0123456789abcdef") == text.npos;
}

std::string public_incident_key(std::string_view id) { return documents::kPublicIncident.key(id); }

PublicIncident read_public_incident(const crdt::Document& document, std::string id) {
  PublicIncident incident{std::move(id)};
  std::vector<PublicUpdate> all;
  crdt::for_each_below(document, kPublicUpdatesPath,
                       [&](const std::string& path, auto leaves, std::string_view name) {
                         all.push_back(read_public_update(*document.winner(path), leaves));
                         all.back().id = name;
                         apply_corrections(document, all.back());
                       });
  std::ranges::sort(all, {}, [](const PublicUpdate& one) { return std::tie(one.order, one.id); });
  // A clock that was ahead has dated an update after its successor.
  for (std::size_t i = all.size(); i > 1; --i)
    all[i - 2].at = std::min(all[i - 2].at, all[i - 1].at);
  for (PublicUpdate& update : all)
    (update.is_withdrawn ? incident.withdrawn : incident.updates).push_back(std::move(update));
  incident.source = incident::read_field(document, kPublicSourcePath).value();
  return incident;
}

crdt::Result<PublicIncident> load_public_incident(FeatureContext& context, const std::string& id) {
  const auto document = context.copy_of(public_incident_key(id));
  if (!document) return document.error();
  return read_public_incident(*document, id);
}

void write_public_update(crdt::Edit& edit, const PublicUpdate& update) {
  const bool is_lost = update.is_withdrawn && crdt::injected(crdt::Bug::kWithdrawalLeavesNoTrace);
  const std::string path = crdt::child_path(kPublicUpdatesPath, update.id);
  is_lost ? edit.remove(path) : edit.write(path, pack(update));
  for (const auto& [folder, text] : kCorrectedTexts) {
    if (update.is_withdrawn) edit.remove(crdt::child_path(folder, update.id));
  }
}

void write_correction(crdt::Edit& edit, const PublicUpdate& shown, const PublicUpdate& corrected) {
  for (const auto& [folder, text] : kCorrectedTexts) {
    if (corrected.*text != shown.*text)
      edit.write(crdt::child_path(folder, shown.id), corrected.*text);
  }
}

}  // namespace slack::status_page
