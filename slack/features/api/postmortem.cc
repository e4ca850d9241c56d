#include "slack/features/api/postmortem.h"

#include <algorithm>
#include <map>

#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/markdown.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/change/postmortem_changes.h"
#include "slack/domain/incident/model/postmortem_parts.h"
#include "slack/domain/incident/render/postmortem.h"
#include "slack/features/api/inputs.h"
#include "slack/features/api/render.h"
#include "slack/features/api/transaction.h"

namespace slack::api {
namespace {

constexpr std::size_t kKeyEventsPerRequestMax = 100;

nlohmann::json sections_of(const ApiRequest& call, const crdt::Document& document) {
  Renderer render(call.context, call.settings);
  nlohmann::json sections;
  for (const std::string_view name : kPostmortemSections) {
    nlohmann::json texts = nlohmann::json::array();
    for (const crdt::Leaf* leaf : section_versions(document, name)) {
      const std::string text = render.text(leaf->value);
      texts.push_back({{"text", text},
                       {"html", markdown_to_html(text)},
                       {"by", render.person(leaf->origin.author)},
                       {"at", timestamp_text(time_of(leaf->timestamp))}});
    }
    sections[std::string(name)] = {{"text", render.text(section_markup(document, name))},
                                   {"version", encode(section_version(document, name))},
                                   {"texts", std::move(texts)}};
  }
  return {{"state", postmortem_state(document)}, {"sections", std::move(sections)}};
}

struct SectionWrite {
  std::string section;
  std::string markup;
  std::optional<FieldVersion> seen;
};

// Keeps the indentation, which has a meaning in Markdown. Markup has no tabs, so each becomes the
// spaces that Markdown reads it as. Pasted text has no-break spaces around "-" and "#", where
// Markdown needs plain ones.
std::string section_text_in(const ValueReader& value) {
  constexpr std::size_t kTabColumns = 4;
  constexpr std::string_view kMarkers = " \t#>-+*0123456789.)";
  if (!value.present()) return "";
  const std::string typed = value.json().is_string() ? value.json().get<std::string>() : "";
  std::string text;
  std::size_t column = 0;
  bool in_marker = true;  // The line has had only indentation and the markers of blocks.
  for (std::size_t i = 0; i < typed.size(); ++i) {
    if (typed.compare(i, 2, "\r\n") == 0) continue;
    char c = typed[i] == '\r' ? '\n' : typed[i];
    if (in_marker && typed.compare(i, 2, "\u00A0") == 0) {
      c = ' ';
      ++i;
    }
    in_marker = c == '\n' || (in_marker && kMarkers.contains(c));
    const std::size_t count = c == '\t' ? kTabColumns - column % kTabColumns : 1;
    text.append(count, c == '\t' ? ' ' : c);
    column = c == '\n' ? 0 : column + count;
  }
  if (without_padding(text).empty()) text.clear();
  text.erase(text.find_last_not_of(" \n") + 1);
  text.erase(0, text.rfind('\n', text.find_first_not_of(" \n")) + 1);
  if (!value.json().is_string() || utf8_length(text) > kPostmortemSectionCharsMax) {
    value.fail("expected a string of at most " + std::to_string(kPostmortemSectionCharsMax) +
               " characters, or null");
  }
  return text;
}

std::vector<SectionWrite> section_writes_in(const Inputs& in) {
  in["versions"].expect_keys({"summary", "impact", "cause", "lessons"});
  std::vector<SectionWrite> writes;
  for (const std::string_view name : kPostmortemSections) {
    const std::string section(name);
    if (!in.has(section.c_str())) continue;
    writes.push_back({section, to_markup(escape(section_text_in(in[name]))),
                      Inputs::version(in["versions"][name])});
  }
  return writes;
}

// Without the version that its author saw, a text replaces the section if that has one version.
std::optional<RouteResponse> apply_section_write(Draft& draft, const SectionWrite& write) {
  const std::string path = section_field(write.section).path();
  if (write.seen && freshness_of(draft.document(), path, *write.seen) == Freshness::kAhead) {
    return error_response(409, "the version that you name has not reached this peer");
  }
  if (!write.seen && section_versions(draft.document(), write.section).size() > 1) {
    return error_response(409, "the " + write.section +
                                   " has several versions; read them with ?format=sections, and "
                                   "send their \"version\" with the combined text");
  }
  write_section(draft, write.section, write.markup,
                write.seen.value_or(section_version(draft.document(), write.section)));
  return std::nullopt;
}

// Returns the ids of the timeline entries to choose or to leave out, each with its flag.
ApiResult<std::map<std::string, std::string_view>> key_events_in(const ApiRequest& call,
                                                                 const LoadedIncident& loaded,
                                                                 const Inputs& in) {
  std::map<std::string, std::string_view> flags;
  if (!in["add_key_events"].present() && !in["remove_key_events"].present()) return flags;
  const auto history = history_for(call, loaded);
  if (!history) return history.error();
  const Incident incident = read_incident(loaded.document, loaded.id);
  const TaskList tasks = read_tasks(loaded.document);
  const std::vector<Moment> moments = moments_of(
      {loaded.document, incident, *history}, {call.settings, task_lookup(tasks), kTextCharsMax});
  for (const auto& [key, flag] : {std::pair("add_key_events", kOn), {"remove_key_events", kOff}}) {
    if (!in[key].present()) continue;
    for (const ValueReader& item : in[key].items(0, kKeyEventsPerRequestMax)) {
      const std::string id = item.text(1, kTitleCharsMax);
      if (!std::ranges::contains(moments, id, &Moment::id))
        item.fail("expected the id of a timeline entry");
      flags[id] = flag;
    }
  }
  return flags;
}

}  // namespace

RouteResponse get_postmortem(const ApiRequest& call) {
  const Inputs in(call);
  const std::string format =
      Inputs::one_of(in["format"], {"md", "json", "sections"}).value_or("md");
  if (auto refusal = in.refusal()) return *refusal;
  const auto loaded = open_incident(call);
  if (!loaded) return loaded.error();
  if (format == "sections") return json_response(sections_of(call, loaded->document));
  const auto history = history_for(call, *loaded);
  if (!history) return history.error();
  const Incident incident = read_incident(loaded->document, loaded->id);
  Renderer render(call.context, call.settings);
  const PostmortemSource source{{loaded->document, incident, *history},
                                call.settings,
                                call.context.slack_time(),
                                render.names_in(loaded->summary),
                                EntryNames(call.context)};
  const std::string file = "postmortem-" + timestamp_text(loaded->summary.started).substr(0, 10) +
                           '-' + loaded->id.channel + '.' + format;
  const bool json = format == "json";
  return {200,
          json ? "application/json" : "text/markdown; charset=utf-8",
          json ? postmortem_json(source) : postmortem_markdown(source),
          {{"Content-Disposition", "attachment; filename=\"" + file + '"'}}};
}

RouteResponse patch_postmortem(const ApiRequest& call) {
  const auto incident = open_incident(call);
  if (!incident) return incident.error();
  const Inputs in(call, {"summary", "impact", "cause", "lessons", "versions", "state",
                         "add_key_events", "remove_key_events"});
  const std::vector<SectionWrite> writes = section_writes_in(in);
  const auto state =
      Inputs::one_of(in["state"], {std::begin(kPostmortemStates), std::end(kPostmortemStates)});
  const auto key_events = key_events_in(call, *incident, in);
  if (!key_events) return key_events.error();
  if (auto refusal = in.refusal()) return *refusal;
  ApiTransaction transaction(call);
  const auto failure =
      transaction.run(*incident, [&](Draft& draft) -> std::optional<RouteResponse> {
        if (!require_declared(draft)) return std::nullopt;
        for (const SectionWrite& write : writes) {
          if (auto refusal = apply_section_write(draft, write)) return refusal;
        }
        for (const auto& [id, flag] : *key_events)
          draft.set({FieldKind::kKeyEvent, {}, id}, std::string(flag));
        if (state) draft.set({FieldKind::kReview}, *state);
        return std::nullopt;
      });
  if (failure) return *failure;
  const auto changed = load_incident(call, incident->id);
  if (!changed) return changed.error();
  return transaction.finish(json_response(sections_of(call, changed->document)));
}

}  // namespace slack::api
