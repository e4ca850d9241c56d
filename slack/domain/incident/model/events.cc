#include "slack/domain/incident/model/events.h"

#include <algorithm>
#include <array>

#include "crdt/base/byte_io.h"
#include "crdt/base/hash64.h"
#include "crdt/types/idempotency.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/timeline_key.h"

namespace slack::incident {
namespace {

constexpr char kActivityForm = 3;  // 1 and 2 are Entry and Detail in timeline.h.

struct EventInfo {
  std::string_view name;
  std::optional<FieldKind> field{};
};

// Indexed by EventType.
constexpr std::array<EventInfo, 61> kEventInfo{{
    {"task.added"},
    {"task.edited", FieldKind::kText},
    {"task.status_changed", FieldKind::kStatus},
    {"task.finished", FieldKind::kStatus},
    {"task.reopened", FieldKind::kStatus},
    {"task.assigned", FieldKind::kAssignee},
    {"task.unassigned", FieldKind::kAssignee},
    {"task.removed", FieldKind::kRemoved},
    {"task.restored", FieldKind::kRemoved},
    {"task.moved", FieldKind::kPosition},
    {"task.due_changed", FieldKind::kDue},
    {"followup.created"},
    {"note.added"},
    {"note.removed"},
    {"note.edited"},
    {"incident.declared", FieldKind::kDeclared},
    {"incident.withdrawn", FieldKind::kDeclared},
    {"incident.renamed", FieldKind::kTitle},
    {"incident.severity_changed", FieldKind::kSeverity},
    {"incident.lead_changed", FieldKind::kLead},
    {"incident.role_changed", FieldKind::kRole},
    {"incident.call_changed", FieldKind::kCall},
    {"incident.phase_changed", FieldKind::kPhase},
    {"incident.resolved", FieldKind::kPhase},
    {"incident.reopened", FieldKind::kPhase},
    {"update.posted", FieldKind::kUpdate},
    {"update.withdrawn", FieldKind::kUpdate},
    {"playbook.applied", FieldKind::kPlaybook},
    {"playbook.withdrawn", FieldKind::kPlaybook},
    {"reminders.snoozed", FieldKind::kSnooze},
    {"postmortem.edited", FieldKind::kSection},
    {"postmortem.state_changed", FieldKind::kReview},
    {"postmortem.key_event_changed", FieldKind::kKeyEvent},
    {"incident.start_corrected", FieldKind::kStarted},
    {"incident.detection_corrected", FieldKind::kDetected},
    {"incident.resolution_corrected", FieldKind::kResolvedAt},
    {"incident.marked", FieldKind::kMark},
    {"message.pinned", FieldKind::kPinned},
    {"message.unpinned", FieldKind::kPinned},
    {"message.edited"},
    {"message.deleted"},
    {"incident.declared_elsewhere"},
    {"conflict.settled"},
    {"status_page.published"},
    {"status_page.withdrawn"},
    {"alert.fired"},
    {"alert.resolved"},
    {"alert.capped"},
    {"page.started"},
    {"page.step_skipped"},
    {"page.sent"},
    {"page.failed"},
    {"page.acknowledged"},
    {"page.unanswered"},
    {"page.held"},
    {"page.delivered"},
    {"page.snoozed"},
    {"page.escalated"},
    {"page.reassigned"},
    {"page.unacknowledged"},
    {"page.canceled"},
}};
static_assert(kEventInfo.size() == static_cast<std::size_t>(EventType::kPageCanceled) + 1);

auto texts_of(auto& event) {
  return std::array{&event.task,   &event.label, &event.subject,
                    &event.before, &event.after, &event.displaced};
}

std::optional<EventType> event_type_named(std::string_view name) {
  const auto* info = std::ranges::find(kEventInfo, name, &EventInfo::name);
  if (info == kEventInfo.end()) return std::nullopt;
  return static_cast<EventType>(info - kEventInfo.begin());
}

std::optional<Event> decode_event(std::string_view bytes) {
  crdt::ByteReader in(bytes);
  const auto type = event_type_named(in.length_prefixed());
  if (!type) return std::nullopt;
  Event event{*type};
  for (std::string* text : texts_of(event)) *text = in.length_prefixed();
  if (in.left() > 0) event.page = in.length_prefixed();
  if (in.left() > 0) event.at = in.length_prefixed();
  return event;
}

}  // namespace

std::string_view name_of(EventType type) { return kEventInfo[static_cast<std::size_t>(type)].name; }

std::vector<EventType> event_types_matching(std::string_view pattern) {
  const std::string_view prefix = pattern.substr(0, pattern.size() - 1);
  std::vector<EventType> types;
  for (std::size_t i = 0; i < kEventInfo.size(); ++i) {
    const std::string_view name = kEventInfo[i].name;
    if (pattern.ends_with('*') ? name.starts_with(prefix) : name == pattern) {
      types.push_back(static_cast<EventType>(i));
    }
  }
  return types;
}

std::optional<FieldId> Event::field() const {
  const auto kind = kEventInfo[static_cast<std::size_t>(type)].field;
  return kind ? std::optional(FieldId{*kind, task, subject}) : std::nullopt;
}

CausalOrder order_after(const crdt::Document& document, crdt::WallTime time) {
  const crdt::WallTime latest = std::max(time, time_of(crdt::last_handled(document)));
  CausalOrder order{static_cast<std::uint64_t>(unix_seconds(latest))};
  for (const auto& [replica, counter] : document.version().entries()) order.clock += counter;
  return order;
}

crdt::Record activity_record(std::string_view document_key, const Activity& activity) {
  crdt::ByteWriter out;
  out.reserve(192).byte(kActivityForm).number(activity.request.high).number(activity.request.low);
  pack_into(out, activity.time);
  out.length_prefixed(activity.actor).varint(activity.order.second).varint(activity.order.clock);
  out.varint(activity.undoes.high).varint(activity.undoes.low).varint(activity.events.size());
  for (const Event& event : activity.events) {
    crdt::ByteWriter one;
    one.reserve(128).length_prefixed(name_of(event.type));
    for (const std::string* text : texts_of(event)) one.length_prefixed(*text);
    if (!event.page.empty() || !event.at.empty()) one.length_prefixed(event.page);
    if (!event.at.empty()) one.length_prefixed(event.at);
    out.length_prefixed(one.take());
  }
  crdt::Bytes value = out.take();
  const crdt::RequestId name{activity.request.high, crdt::hash64(value)};
  return {timeline_key(document_key, activity.time, name), std::move(value)};
}

bool is_activity(std::string_view record_value) { return record_value.starts_with(kActivityForm); }

crdt::Result<Activity> decode_activity(std::string_view record_value) {
  if (!is_activity(record_value)) return crdt::Error("not an activity record");
  crdt::ByteReader in(record_value.substr(1));
  Activity activity;
  activity.request = {in.number(), in.number()};
  unpack_from(in, activity.time);
  activity.actor = in.length_prefixed();
  activity.order = {in.varint(), in.varint()};
  activity.undoes = {in.varint(), in.varint()};
  for (std::uint64_t left = in.varint(); left > 0 && !in.bad(); --left) {
    if (auto event = decode_event(in.length_prefixed()))
      activity.events.push_back(*std::move(event));
  }
  if (in.bad()) return crdt::Error("the activity record is truncated");
  return activity;
}

}  // namespace slack::incident
