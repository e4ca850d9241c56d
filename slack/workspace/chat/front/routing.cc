#include "slack/workspace/chat/front/routing.h"

#include <algorithm>

#include "crdt/base/injected_bugs.h"
#include "crdt/types/idempotency.h"
#include "slack/base/ids/slack_id.h"
#include "slack/domain/incident/change/undo.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/model/messages.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/workspace/chat/notify/message_fetcher.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

bool declares_here(const Command& command) {
  const auto* declare = std::get_if<Declare>(&command);
  return declare != nullptr ? declare->place == Place::kHere
                            : command == Command(OpenForm{FormKind::kDeclare});
}

}  // namespace

IncidentRouter::IncidentRouter(Services& services, const SlashCommand& sender)
    : services_(services),
      sender_(sender),
      series_(series_of(services.context,
                        find_incident(services.context, sender.tenant(), sender.channel_id))),
      current_(current_position(services.context, series_)) {}

// A corrupt document reads as empty. The replica refuses a request for it.
const crdt::Document& IncidentRouter::document_at(std::size_t position) const {
  static const crdt::Document kEmpty;
  const auto document = services_.context.document(series_[position].incident_key());
  return document ? **document : kEmpty;
}

// A merge does not copy idempotency markers, so a retry goes to the source that has its marker.
ChannelId IncidentRouter::recipient_at(std::size_t position) const {
  for (const ChannelId& source : sources_of(document_at(position))) {
    const auto merged = services_.context.document(source.incident_key());
    if (merged && crdt::is_handled(**merged, sender_.id)) return source;
  }
  return series_[position];
}

// A request that is late, or is delivered again, must not change an incident that began since.
std::size_t IncidentRouter::position_when_sent() const {
  constexpr std::chrono::microseconds kMarkersLast(crdt::kMarkerLifetimeMicros);
  std::size_t position = current_;
  if (crdt::injected(crdt::Bug::kRetryReachesNextIncident)) return position;
  for (std::size_t at = series_.size() - 1; at > 0; --at) {
    const crdt::Document& document = document_at(at);
    if (crdt::is_handled(document, sender_.id)) return at;
    if (at > current_) continue;
    const Incident incident = read_incident(document, series_[at]);
    if (!incident.declared) continue;  // It is current only because it has tasks.
    const crdt::WallTime declared_at = incident.declared_at;
    if (declared_at + kMarkersLast < sender_.signed_at) return position;
    if (at == position && unix_seconds(sender_.signed_at) < unix_seconds(declared_at)) --position;
  }
  return position > 0 && crdt::is_handled(document_at(0), sender_.id) ? 0 : position;
}

// `previous` and the buttons of old boards change earlier incidents, and `undo` must find that.
std::size_t IncidentRouter::position_of_latest_change(std::size_t current) const {
  constexpr std::size_t kSearchedMax = 200;
  std::size_t found = current;
  crdt::WallTime found_time;
  for (std::size_t back = 0; back <= std::min(current, kSearchedMax); ++back) {
    const std::size_t at = current - back;
    const auto history =
        load_history(services_.context, series_[at], at == 0 ? document_at(0) : crdt::Document(),
                     sender_.signed_at - kUndoWindow);
    if (!history) return at;  // The request is refused there.
    if (std::ranges::contains(*history, sender_.id, &Activity::request)) return at;
    const Activity* latest = latest_reversible(*history, sender_.user_id, sender_.signed_at);
    if (latest == nullptr || latest->time <= found_time) continue;
    found = at;
    found_time = latest->time;
  }
  return found;
}

bool IncidentRouter::can_be_followed(std::size_t position) const {
  const crdt::Document& document = document_at(position);
  return read_incident(document, series_[position]).resolved() &&
         !crdt::is_handled(document, sender_.id);
}

ChannelId IncidentRouter::numbered(std::uint32_t number) const {
  const auto found = std::ranges::find(series_, number, &ChannelId::number);
  return recipient_at(found == series_.end() ? current_
                                             : static_cast<std::size_t>(found - series_.begin()));
}

ChannelId IncidentRouter::for_text(std::string_view text, Source source) const {
  const std::size_t position = position_when_sent();
  const ChannelId& id = series_[position];
  if (crdt::is_handled(document_at(position), sender_.id)) return id;
  if (source != Source::kProgram && position > 0 && after_previous(text))
    return recipient_at(position - 1);
  const bool followable = can_be_followed(position);
  if (!followable && position == 0) return recipient_at(0);
  const crdt::Document empty;
  Vocabulary vocabulary = vocabulary_of(sender_.command, settings_of(services_.context), empty);
  vocabulary.source = source;
  const Command command = parse(text, vocabulary).front();
  if (std::holds_alternative<Undo>(command))
    return recipient_at(position_of_latest_change(position));
  return followable && declares_here(command) ? id.numbered(id.number() + 1)
                                              : recipient_at(position);
}

ChannelId IncidentRouter::for_declaration() const {
  const std::size_t position = position_when_sent();
  const ChannelId& id = series_[position];
  return can_be_followed(position) ? id.numbered(id.number() + 1) : recipient_at(position);
}

ChannelId IncidentRouter::for_message(const std::string& ts) const {
  if (series_.size() == 1 || !is_ts(ts)) return recipient_at(current_);
  const std::string task = message_task_id(sender_.channel_id, ts);
  for (std::size_t at = series_.size(); at-- > 0;) {
    const crdt::Document& document = document_at(at);
    if (is_tracked(document, ts) || find_task(document, task)) return recipient_at(at);
    // Earlier incidents had ended before the message was written.
    const Incident incident = read_incident(document, series_[at]);
    if (incident.declared && incident.declared_at + std::chrono::minutes(1) < time_of_ts(ts)) break;
  }
  return recipient_at(position_when_sent());
}

}  // namespace slack::chat
