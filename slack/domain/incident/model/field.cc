#include "slack/domain/incident/model/field.h"

#include <algorithm>
#include <array>

#include "crdt/base/bytes.h"
#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "crdt/types/idempotency.h"
#include "crdt/types/mv_register.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/vocabulary/alert_source.h"

namespace slack::incident {
namespace {

// Indexed by FieldKind. A name that ends in a slash is followed by the subject.
constexpr std::array<std::string_view, 26> kFieldNames{
    "text",  "status",   "who/",      "removed",   "top",    "due",         "declared",
    "title", "severity", "lead",      "role/",     "call",   "service",     "label/",
    "phase", "update",   "playbook/", "snooze",    "pinned", "postmortem/", "review",
    "key/",  "started",  "detected",  "resolved/", "mark"};

// Whether `leaf` is from a second handling of its request whose first value has been replaced.
bool is_retry_duplicate(const crdt::Document& document, crdt::Document::Siblings siblings,
                        const crdt::Leaf& leaf) {
  if (crdt::injected(crdt::Bug::kEchoShown)) return false;
  // A peer can repeat an alert's declaration after its idempotency markers have expired.
  if (leaf.path == "i/declared" && is_alert_source(leaf.origin.author)) return true;
  const auto alive = std::ranges::count_if(siblings, [&](const crdt::Leaf& other) {
    return other.origin.request == leaf.origin.request;
  });
  return static_cast<std::size_t>(alive) < crdt::markers_of(document, leaf.origin.request).size();
}

}  // namespace

std::string FieldId::path() const {
  const std::string_view name = kFieldNames[static_cast<std::size_t>(kind)];
  if (kind == FieldKind::kPinned) return crdt::concat("m/", subject, "/", name);
  if (is_task_field(kind)) return crdt::concat("t/", task, "/", name, subject);
  return crdt::concat("i/", name, subject);
}

std::optional<FieldId> FieldId::from_path(std::string_view path) {
  if (path.size() < 3 || path.size() > crdt::kPathBytesMax) return std::nullopt;
  std::string_view rest = path.substr(2);
  const std::string_view owner = path.starts_with("i/") ? "" : rest.substr(0, rest.find('/'));
  if (!owner.empty()) rest.remove_prefix(std::min(owner.size() + 1, rest.size()));
  for (std::size_t i = 0; i < kFieldNames.size(); ++i) {
    if (!rest.starts_with(kFieldNames[i])) continue;
    FieldId id{static_cast<FieldKind>(i)};
    if (is_task_field(id.kind)) id.task = owner;
    if (id.kind == FieldKind::kPinned) id.subject = owner;
    if (kFieldNames[i].ends_with('/')) id.subject = rest.substr(kFieldNames[i].size());
    if (id.path() == path) return id;
  }
  return std::nullopt;
}

bool shows_conflicts(FieldKind kind) {
  using enum FieldKind;
  return kind <= kAssignee || kind == kDue || (kind >= kTitle && kind <= kPhase);
}

std::string_view initial_value(FieldKind kind, const StatusSet& statuses) {
  using enum FieldKind;
  if (kind == kStatus) return statuses.initial().name;
  if (kind == kPhase) return kInvestigating;
  if (kind == kReview) return kPostmortemStates[0];
  const bool flag = kind == kAssignee || kind == kRemoved || kind == kDeclared ||
                    kind == kPlaybook || kind == kPinned || kind == kKeyEvent;
  return flag ? kOff : "";
}

crdt::WallTime Field::time() const {
  return shown == nullptr ? crdt::WallTime{} : time_of(shown->timestamp);
}

Field read_field(const crdt::Document& document, std::string_view path) {
  return read_field(document, path, document.at(path));
}

Field read_field(const crdt::Document& document, std::string_view path,
                 crdt::Document::Siblings siblings) {
  Field field;
  if (siblings.empty()) return field;
  field.shown = &siblings.front();
  if (siblings.size() == 1) return field;
  const auto values = crdt::MvRegister(std::string(path)).values(document);
  // A re-signed retry can have a later timestamp than the change that replaced its original.
  const auto own = std::ranges::find_if(values, [&](const crdt::Leaf* leaf) {
    return !is_retry_duplicate(document, siblings, *leaf);
  });
  field.shown = own == values.end() ? values.front() : *own;
  for (const crdt::Leaf* leaf : values) {
    // A task's initial value does not compete with an edit.
    const bool created =
        leaf->timestamp == crdt::kCreationTimestamp && field.shown->timestamp > leaf->timestamp;
    if (leaf == field.shown || created || is_retry_duplicate(document, siblings, *leaf)) continue;
    field.rivals.push_back(leaf);
  }
  return field;
}

std::string markup_path(std::string_view task) { return crdt::concat("t/", task, "/markup"); }

std::string markup_of(const crdt::Leaf& text, crdt::Document::Siblings markups) {
  for (const crdt::Leaf& markup : markups) {
    if (markup.origin.request == text.origin.request) return markup.value;
  }
  return implied_markup(text.value);
}

// Every line of every list needs this, and most texts have no link or mention.
std::string implied_markup(std::string_view plain) {
  const auto is_ordinary = [](char c) { return c >= ' ' && c <= '~' && c != '@' && c != '#'; };
  const bool simple = std::ranges::all_of(plain, is_ordinary) && !plain.contains("://");
  return simple ? escape(plain) : markup_from_plain(plain);
}

std::string value_of(const crdt::Document& document, const FieldId& id, const crdt::Leaf& leaf) {
  if (id.kind != FieldKind::kText) return leaf.value;
  return markup_of(leaf, document.at(markup_path(id.task)));
}

std::vector<Conflict> find_conflicts(const crdt::Document& document, std::string_view prefix) {
  std::vector<Conflict> conflicts;
  for (const auto* group : document.groups_starting_with(prefix)) {
    const crdt::Document::Group& leaves = group->second;
    for (std::size_t i = 1; i < leaves.size(); ++i) {
      const std::string& path = leaves[i].path;
      if (path != leaves[i - 1].path || (i > 1 && path == leaves[i - 2].path)) continue;
      const auto id = FieldId::from_path(path);
      if (!id || !shows_conflicts(id->kind)) continue;
      Field field = read_field(document, path);
      if (field.in_conflict()) conflicts.push_back({*id, std::move(field)});
    }
  }
  return conflicts;
}

}  // namespace slack::incident
