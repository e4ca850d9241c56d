#include "slack/workspace/chat/front/undo_question.h"

#include <algorithm>

#include "crdt/types/idempotency.h"
#include "slack/domain/incident/change/undo.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/render/narrate.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/workspace/view/respond.h"

namespace slack::chat {
namespace {

// A change that `undo` cannot revert.
struct LastingChange {
  crdt::WallTime at;
  Question way_back;  // Its message follows "I can't undo your latest change".
};

Question way_back_from(oncall::LatestChange::Kind kind) {
  using enum oncall::LatestChange::Kind;
  switch (kind) {
    case kAnswer:
      return {
          ", an answer to a page or an alert. `unack` takes back an acknowledgement, and "
          "`snooze off` ends a snooze.",
          {offer_command("Show my alerts", "alerts")}};
    case kAbsence:
      return {", an absence. To cancel it, use `away end`.",
              {offer_command("Show my absences", "away")}};
    case kEndOfAbsence:
      return {", the end of an absence. Enter it again, as in `away 2 aug to 16 aug`."};
    case kMaintenance:
      return {", a maintenance window. To end it, use `maintenance end SERVICE`.",
              {offer_command("Show the maintenance", "maintenance")}};
    case kEndOfMaintenance:
      return {", the end of maintenance. To start it again, use `maintenance SERVICE 1h`."};
    case kOverride:
      return {
          ", which put someone on call. Hand a running shift back with `oncall give` or `oncall "
          "take`, or delete the override in the console, under the schedule's *Overrides*.",
          {offer_command("Show who is on call", "oncall")}};
    case kRequestForCover:
      return {", a request for cover. To take it back, use `oncall withdraw`."};
    case kWithdrawnRequest:
      return {", which withdrew a request for cover. To ask again, use `oncall swap`."};
  }
  return {"."};  // A later release has stored it.
}

// Takes an activity that latest_reversible() has passed over.
std::optional<Question> way_back_from(const Activity& activity) {
  for (const Event& event : activity.events) {
    if (event.type == EventType::kPageAcknowledged)
      return Question{", an acknowledgement. To take it back, use `unack`."};
    if (event.type == EventType::kMessagePinned || event.type == EventType::kMessageUnpinned)
      return Question{", which put a message on the timeline or took it off."};
    if (event.type == EventType::kConflictSettled)
      return Question{", which settled a conflict. Set the value that you want."};
    if (event.type == EventType::kPlaybookApplied) return Question{", which ran a playbook."};
  }
  return std::nullopt;
}

// `history` has only the activities that follow the user's latest reversible one.
std::optional<LastingChange> lasting_change_in(std::span<const Activity> history,
                                               const SlashCommand& sender) {
  for (auto one = history.rbegin(); one != history.rend(); ++one) {
    if (one->actor != sender.user_id || one->time > sender.signed_at ||
        one->undoes != crdt::RequestId{} || latest_reversible({*one}, one->actor, one->time))
      continue;
    if (auto way_back = way_back_from(*one)) return LastingChange{one->time, *std::move(way_back)};
  }
  return std::nullopt;
}

// Returns the sender's latest change that `undo` would pass over to reach `older`.
std::optional<LastingChange> change_passed_over(Session& session, const History& history,
                                                const Activity* older) {
  const SlashCommand& sender = session.sender();
  const crdt::WallTime since = older != nullptr ? older->time : sender.signed_at - kUndoWindow;
  auto found = lasting_change_in(
      std::span(history).subspan(older != nullptr ? older - history.data() + 1 : 0), sender);
  const auto keep_later = [&](std::optional<LastingChange> other) {
    if (other && other->at >= (found ? found->at : since)) found = std::move(other);
  };
  // IncidentRouter has chosen the incident of `older`, which others may have followed.
  for (const ChannelId& id : series_of(session.context(), session.situation().id)) {
    if (id.number() <= session.situation().id.number()) continue;
    if (const auto later = load_history(session.context(), id, crdt::Document(), since))
      keep_later(lasting_change_in(*later, sender));
  }
  // An answer in a direct message can be on this timeline too.
  const auto elsewhere = oncall::latest_change_of(session.context(), sender.user_id);
  const auto request_of = [](const Activity& one) { return to_string(one.request); };
  if (elsewhere && !std::ranges::contains(history, elsewhere->request, request_of))
    keep_later(LastingChange{elsewhere->at, way_back_from(elsewhere->kind)});
  return found;
}

}  // namespace

void note_change_elsewhere(Session& session, oncall::LatestChange::Kind kind) {
  const SlashCommand& sender = session.sender();
  oncall::store_latest_change(session.context(), {sender.id, sender.user_id, sender.signed_at},
                              kind);
}

std::optional<Outcome> ask_before_undo(Session& session) {
  const SlashCommand& sender = session.sender();
  const Situation& situation = session.situation();
  if (crdt::is_handled(session.document(), sender.id)) return std::nullopt;
  const auto history = situation.history(sender.signed_at - kUndoWindow);
  if (!history) return std::nullopt;  // undo_latest() refuses.
  const Activity* older = latest_reversible(*history, sender.user_id, sender.signed_at);
  auto latest = change_passed_over(session, *history, older);
  if (!latest) return std::nullopt;
  Question question = std::move(latest->way_back);
  question.message.insert(0, "I can't undo your latest change");
  if (older != nullptr) {
    const Narrator narrator{.settings = situation.settings,
                            .note_chars_max = 100,
                            .local_times = true,
                            .entries = situation.entries};
    const std::vector<std::string> deeds = narrator.deeds(*older);
    question.message +=
        crdt::concat("\nBefore that, on ", local_time(older->time), ", you ",
                     deeds.empty() ? std::string("changed the incident") : deeds.front(), ".");
    question.offers.push_back(
        {"Undo that older change", {UndoRequest{older->request, older->time}}});
  }
  return session.change("undo", [&](Draft& draft) { draft.refuse(std::move(question)); });
}

}  // namespace slack::chat
