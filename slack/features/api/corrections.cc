#include "slack/features/api/corrections.h"

#include <algorithm>

#include "slack/domain/incident/change/corrections.h"
#include "slack/domain/incident/model/notes.h"
#include "slack/features/api/render.h"
#include "slack/features/api/transaction.h"

namespace slack::api {
namespace {

std::optional<SetMark> mark_in(const Inputs& in) {
  const Inputs::Text kind = Inputs::one_of(in["mark"], {kDrill, kFalseAlarm, kDuplicate});
  const Inputs::Text original = Inputs::text(in["duplicate_of"], kTitleCharsMax);
  if (original) {
    if (in.has("mark") && kind != kDuplicate) in["mark"].fail("must be \"duplicate\", or absent");
    return SetMark{MarkKind::kDuplicate, *original};
  }
  if (kind == kDuplicate) in["duplicate_of"].fail("is required for a duplicate");
  if (!in.has("mark") && !in.has("duplicate_of")) return std::nullopt;
  return SetMark{!kind            ? MarkKind::kReal
                 : kind == kDrill ? MarkKind::kDrill
                                  : MarkKind::kFalseAlarm};
}

// Without `plain`, removes the note.
RouteResponse write_note(const ApiRequest& call, const LoadedIncident& incident,
                         const Inputs::Text& plain) {
  const auto history = history_for(call, incident);
  if (!history) return history.error();
  const std::vector<RecordedNote> notes = read_notes(*history);
  ChangeNote change{std::string(call.request.parts.at(2))};
  const auto note = std::ranges::find_if(
      notes, [&](const RecordedNote& one) { return one.added.subject == change.note; });
  if (note == notes.end()) return error_response(404, "the incident has no such note");
  Renderer render(call.context, call.settings);
  if (plain) change.text = render.edited_markup(*plain, note->added.after);
  ApiTransaction transaction(call);
  const auto failure = transaction.run(incident, [&](Draft& draft) {
    if (plain || !note->removed) change_note(draft, change);
    return std::nullopt;
  });
  return failure ? *failure : transaction.result(200);
}

}  // namespace

std::function<void(Draft&)> read_corrections(const Inputs& in) {
  std::vector<std::pair<KeyTime, std::optional<crdt::WallTime>>> times;
  for (const KeyTime which : {KeyTime::kStarted, KeyTime::kDetected, KeyTime::kResolved}) {
    const std::string key = std::string(kKeyTimeNames[static_cast<std::size_t>(which)]) + "_at";
    if (in.has(key.c_str())) times.emplace_back(which, Inputs::time(in[key]));
  }
  if (in["resolved_at"].present() && Inputs::phase(in["phase"]).value_or("resolved") != kResolved)
    in["phase"].fail("must be \"resolved\" or absent, because resolved_at is set");
  return [times, mark = mark_in(in)](Draft& draft) {
    for (const auto& [which, time] : times) set_key_time(draft, which, time);
    if (mark) set_mark(draft, *mark);
  };
}

RouteResponse patch_note(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(call, {"text"});
  const Inputs::Text text = Inputs::text(in.required("text"), kTextCharsMax);
  if (auto refusal = in.refusal()) return *refusal;
  return write_note(call, *incident, text);
}

RouteResponse delete_note(const ApiRequest& call) {
  const auto incident = open_incident(call);
  return incident ? write_note(call, *incident, std::nullopt) : incident.error();
}

}  // namespace slack::api
