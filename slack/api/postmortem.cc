#include "slack/api/postmortem.h"

#include <algorithm>
#include <map>

#include "slack/api/inputs.h"
#include "slack/api/render.h"
#include "slack/api/transaction.h"
#include "slack/incident/change/lifecycle.h"
#include "slack/incident/change/postmortem_changes.h"
#include "slack/incident/model/postmortem_parts.h"
#include "slack/incident/view/postmortem.h"
#include "slack/outbound/mrkdwn.h"
#include "slack/text/calendar.h"
#include "slack/text/markdown.h"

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
                       {"by", render.person(leaf->stamp.author)},
                       {"at", timestamp_text(time_of(leaf->rank))}});
    }
    sections[std::string(name)] = {
        {"text", render.text(section_markup(document, name))},
        {"version", encode(version_of(document, section_field(name).path()))},
        {"texts", std::move(texts)}};
  }
  return {{"state", postmortem_state(document)}, {"sections", std::move(sections)}};
}

struct SectionWrite {
  std::string section;
  std::string markup;
  std::optional<FieldVersion> seen;
};

std::vector<SectionWrite> section_writes_in(const Inputs& in) {
  in["versions"].expect_keys({"summary", "impact", "cause", "lessons"});
  std::vector<SectionWrite> writes;
  for (const std::string_view name : kPostmortemSections) {
    const std::string section(name);
    if (!in.has(section.c_str())) continue;
    std::string text;
    // Markup has no tabs, and Markdown reads one as up to four spaces.
    for (const char c : in[name].present() ? in[name].text(0, kPostmortemSectionCharsMax) : "") {
      if (c != '\r') text.append(c == '\t' ? 4 : 1, c == '\t' ? ' ' : c);
    }
    writes.push_back({section, to_markup(escape(text)), Inputs::version(in["versions"][name])});
  }
  return writes;
}

// Without the version that its author saw, a text replaces the section if that has one version.
std::optional<RouteResponse> apply_section_write(Draft& draft, const SectionWrite& write) {
  const std::string path = section_field(write.section).path();
  if (write.seen && judge(draft.document(), path, *write.seen) == Sight::kAhead) {
    return error_response(409, "the version that you name has not reached this peer");
  }
  if (!write.seen && section_versions(draft.document(), write.section).size() > 1) {
    return error_response(409, "the " + write.section +
                                   " has several versions; read them with ?format=sections, and "
                                   "send their \"version\" with the combined text");
  }
  write_section(draft, write.section, write.markup,
                write.seen.value_or(version_of(draft.document(), path)));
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
      if (std::ranges::count(moments, id, &Moment::id) == 0)
        item.fail("expected the id of a timeline entry");
      flags[id] = flag;
    }
  }
  return flags;
}

}  // namespace

RouteResponse get_postmortem(const ApiRequest& call) {
  const Inputs in(call, Inputs::Source::kQuery, {"format"});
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
                                render.names_in(loaded->summary)};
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
  const Inputs in(call, Inputs::Source::kBody,
                  {"summary", "impact", "cause", "lessons", "versions", "state", "add_key_events",
                   "remove_key_events"});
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
