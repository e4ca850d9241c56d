#include "slack/domain/incident/change/corrections.h"

#include <algorithm>
#include <string>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/note_versions.h"
#include "slack/domain/incident/model/notes.h"

namespace slack::incident {
namespace {

using namespace std::chrono_literals;

// A time of day that is at most this far ahead is a mistake, and not one of yesterday.
constexpr auto kMistakenWithin = 2h;
constexpr auto kAfterResolutionMax = 12h;
constexpr auto kClockDifferenceMax = 1min;  // A browser's clock may be fast.

bool is_resolved(const Draft& draft) { return draft.value({FieldKind::kPhase}) == kResolved; }

void resolve_if_open(Draft& draft) {
  if (is_resolved(draft)) return draft.restate({{FieldKind::kPhase}, std::string(kResolved)});
  change_field(draft, {FieldKind::kPhase}, std::string(kResolved));
}

const RecordedNote* find_note(const std::vector<RecordedNote>& notes, const std::string& name,
                              const std::string& actor) {
  for (auto note = notes.rbegin(); note != notes.rend(); ++note) {
    const bool named =
        name.empty() ? note->author == actor && !note->removed : note->added.subject == name;
    if (named) return &*note;
  }
  const std::size_t number = crdt::parse_integer<std::uint32_t>(name).value_or(0);
  return number > 0 && number <= notes.size() ? &notes[number - 1] : nullptr;
}

}  // namespace

OffsetAt offset_for(const Situation& situation, const TypedTime& time) {
  return time.zone.empty() ? situation.sender_offset : offset_of_zone(time.zone, situation.zones);
}

std::optional<crdt::WallTime> read_typed_time(const Draft& draft, const TypedTime& time) {
  const OffsetAt offset = offset_for(draft.situation(), time);
  if (time.clock && !time.utc && !offset) return std::nullopt;
  const crdt::WallTime now = draft.activity().time;
  const Incident incident = read_incident(draft.document(), draft.situation().id);
  crdt::WallTime latest = now + kMistakenWithin;
  if (incident.resolved()) {
    latest = std::min<crdt::WallTime>(latest, incident.resolved_at + kAfterResolutionMax);
  }
  crdt::WallTime resolved = resolve_time(time, now, latest, offset);
  // The parser reads "13:50" as the end of that minute.
  if (time.clock && *time.clock % 1min == 59s) resolved -= 59s;
  return resolved;
}

std::string objection_to(const Draft& draft, std::optional<crdt::WallTime> time) {
  if (!time) return "I don't know your time zone. Add `UTC`, or give a time such as `20m ago`.";
  if (*time > draft.activity().time + kClockDifferenceMax)
    return "That time is in the future. For an earlier day, add `yesterday` or a date.";
  return *time <= crdt::WallTime() ? "That time is too long ago." : "";
}

void correct_time(Draft& draft, const SetTime& set) {
  const auto time = read_typed_time(draft, set.time);
  time ? set_key_time(draft, set.which, time) : draft.refuse({objection_to(draft, time)});
}

void set_key_time(Draft& draft, KeyTime which, std::optional<crdt::WallTime> time) {
  if (!require_declared(draft)) return;
  if (std::string objection = time ? objection_to(draft, time) : ""; !objection.empty())
    return draft.refuse({std::move(objection)});
  FieldId id{which == KeyTime::kStarted ? FieldKind::kStarted : FieldKind::kDetected};
  if (which == KeyTime::kResolved) {
    if (time) resolve_if_open(draft);
    if (!is_resolved(draft)) return;
    id = draft.resolution();
  }
  if (!time && draft.field(id).value().empty()) return draft.restate({id, ""});
  change_field(draft, id, time ? timestamp_text(*time) : "");
}

void check_key_times(Draft& draft) {
  const auto corrects = [](const Event& event) {
    return is_correction(event.type) && event.type != EventType::kMarked;
  };
  if (draft.undoing() || std::ranges::none_of(draft.activity().events, corrects)) return;
  // Times in this form sort as text.
  const std::string started = draft.value({FieldKind::kStarted});
  const std::string detected = draft.value({FieldKind::kDetected});
  if (!detected.empty() && detected < started) {
    return draft.refuse({"The incident would be detected before it started."});
  }
  if (!is_resolved(draft)) return;
  const std::string resolved = draft.value(draft.resolution());
  if (resolved < started) {
    draft.refuse(
        {"The incident would be resolved before it started. If the start is wrong too, correct it "
         "first, as in `started 1h ago`."});
  } else if (resolved < detected) {
    draft.refuse({"The incident would be resolved before it was detected."});
  }
}

void set_mark(Draft& draft, const SetMark& command) {
  constexpr std::string_view kStoredKinds[] = {"", kDrill, kFalseAlarm, kDuplicate};
  if (!require_declared(draft)) return;
  std::string original;
  std::string channel;
  if (command.kind == MarkKind::kDuplicate) {
    const auto found = draft.situation().find_original(command.original);
    if (!found) return draft.refuse({"There is no such incident, or you may not see it."});
    if (found->id == draft.situation().id)
      return draft.refuse({"That would make this incident a duplicate of itself."});
    original = found->id.name();
    channel = found->channel;
  }
  const Mark mark{kStoredKinds[static_cast<std::size_t>(command.kind)], original, channel};
  change_field(draft, {FieldKind::kMark}, mark.value());
  if (mark.closes()) resolve_if_open(draft);
}

void change_note(Draft& draft, const ChangeNote& change) {
  const auto history = draft.history_since({});
  if (!history) return;
  const std::vector<RecordedNote> notes = read_notes(*history);
  const RecordedNote* note = find_note(notes, change.note, draft.actor());
  if (note == nullptr || note->removed) {
    return draft.refuse({note != nullptr       ? "That note has been removed."
                         : change.note.empty() ? "You have added no note to this incident."
                                               : "This incident has no such note.",
                         {offer_command("Show the notes", "notes")}});
  }
  if (draft.situation().store)
    write_note_version(draft.edit(), note->added.subject, change.text.value_or(""));
  if (change.text == note->added.after) return draft.tell("The note already has that text.");
  Event event = note->added;
  event.type = change.text ? EventType::kNoteEdited : EventType::kNoteRemoved;
  event.before = std::exchange(event.after, change.text.value_or(""));
  draft.record(std::move(event));
}

}  // namespace slack::incident
