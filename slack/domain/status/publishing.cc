#include "slack/domain/status/publishing.h"

#include <algorithm>
#include <utility>

#include "slack/base/markup/markup.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/utf8.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/setup.h"
#include "slack/runtime/feature/decisions.h"

namespace slack::status_page {
namespace {

constexpr std::chrono::minutes kPublisherClockLeadMax{1};
constexpr std::chrono::days kPlannedWithin{366};

// XML cannot hold some of what this removes, and the rest could disguise a text.
std::string without_controls(std::string_view text, bool keeps_lines) {
  std::string out;
  const std::u32string points = to_code_points(trim_typed(text));
  for (std::size_t i = 0; i < points.size(); ++i) {
    const char32_t point = points[i];
    if (point == '\r' && i + 1 < points.size() && points[i + 1] == '\n') continue;
    if (point == '\n' || point == '\r') {
      out += keeps_lines ? '\n' : ' ';
    } else if (point == '\t') {
      out += ' ';
    } else if (point >= ' ' && !is_unicode_control(point) && point != 0xFFFE && point != 0xFFFF) {
      append_code_point(out, point);
    }
  }
  return std::string(trim_typed(out));
}

crdt::Result<void> check_public_text(const std::string& field, const std::string& text,
                                     std::size_t chars_max) {
  if (text.empty()) return crdt::Error(field + ": is required");
  if (utf8_length(text) <= chars_max) return {};
  return crdt::Error(field + ": can have at most " + std::to_string(chars_max) + " characters");
}

crdt::Result<void> set_stage(PublicUpdate& update, const PublicIncident& current,
                             const Publication& request, crdt::WallTime now) {
  const bool is_planned = request.starts || request.ends;
  if (!current.is_shown() && is_planned) update.stage = Stage::kScheduled;
  update.stage = request.stage.value_or(update.stage);
  const bool maintains = is_maintenance(update.stage);
  if (current.is_shown() && maintains != current.is_maintenance()) {
    return crdt::Error(maintains ? "status: an incident is investigating, identified, monitoring, "
                                   "resolved or postmortem"
                                 : "status: a maintenance is scheduled, in_progress, verifying or "
                                   "completed");
  }
  if (!maintains && is_planned)
    return crdt::Error("status: only a maintenance has planned times; use scheduled");
  if (!maintains) return {};
  if (!current.is_shown() && update.stage != Stage::kScheduled) update.starts = update.at;
  update.starts = request.starts.value_or(update.starts);
  update.ends = request.ends.value_or(update.ends);
  if (update.starts == crdt::WallTime()) return crdt::Error("scheduled_for: is required");
  if (update.ends == crdt::WallTime()) return crdt::Error("scheduled_until: is required");
  if (update.ends <= update.starts)
    return crdt::Error("scheduled_until: must be after the start of the maintenance");
  if (update.ends > now + kPlannedWithin)
    return crdt::Error("scheduled_until: must be within a year");
  if (update.stage == Stage::kScheduled && !current.is_shown() && update.ends <= update.at)
    return crdt::Error("scheduled_until: is in the past; for past work, also give `at`");
  return {};
}

crdt::Result<void> set_components(PublicUpdate& update, const PageSettings& settings,
                                  const Publication& request) {
  std::erase_if(update.components, [&](const auto& one) { return !settings.find(one.first); });
  for (const auto& [typed, health] : request.components) {
    const auto id = component_named(settings, typed);
    if (!id) return crdt::Error("components: " + id.error().message);
    update.components[*id] = health;
  }
  for (auto& [id, health] : update.components) {
    if (is_final(update.stage)) health = Health::kOperational;
  }
  return {};
}

// Follows merges. Returns nothing if there is no such incident any more.
std::optional<std::pair<incident::ChannelId, crdt::Document>> source_of(
    FeatureContext& context, const PublicIncident& shown) {
  const auto id = incident::ChannelId::from_name(shown.source);
  if (!id) return std::nullopt;
  auto found = incident::follow_merged(context, *id);
  if (!found || !incident::read_incident(found->second, found->first).declared) return std::nullopt;
  return *std::move(found);
}

// The page matters more than the timeline, so a failure here fails nothing.
void record_on_timeline(FeatureContext& context, const PublicIncident& shown,
                        const Publisher& publisher, const crdt::RequestId& request,
                        const incident::Event& event) {
  const auto source = source_of(context, shown);
  if (!source) return;
  const auto notices = context.copy_of(source->first.notice_key());
  // Without the mark, the change would suggest that the user is in the channel.
  const bool visits =
      !publisher.is_in_channel &&
      !(notices && incident::members_of(source->second, *notices).contains(publisher.actor));
  const RequestOrigin origin{request, publisher.actor,
                             std::chrono::floor<std::chrono::seconds>(context.slack_time())};
  std::ignore = incident::commit_draft(
      context, incident::situation_of(context, source->first, incident::settings_of(context)),
      origin, [&](incident::Draft& draft) {
        draft.record(event);
        if (visits) draft.edit().write(incident::visitor_path(publisher.actor), "");
      });
}

bool store_updates(FeatureContext& context, const PublicIncident& shown,
                   const std::vector<PublicUpdate>& updates, const RequestOrigin& origin) {
  const std::string key = public_incident_key(shown.id);
  auto edit = context.edit(key, origin);
  if (!edit) return false;
  for (const PublicUpdate& update : updates) write_public_update(*edit, update);
  const PublicUpdate& last = updates.back();
  write_decision(
      *edit, {.at = origin.signed_at,
              .by = std::string(origin.user),
              .text = last.is_withdrawn ? "withdrew an update"
                                        : "published an update as " + label_of(name_of(last.stage)),
              .detail = last.id});
  if (!shown.source.empty() && edit->document().at(kPublicSourcePath).empty())
    edit->write(kPublicSourcePath, shown.source);
  return context.commit_edit(key, *edit);
}

}  // namespace

crdt::Result<PublicUpdate> next_update(const PageSettings& settings, const PublicIncident& current,
                                       const Publication& request, crdt::WallTime now) {
  PublicUpdate update = current.is_shown() ? current.latest() : PublicUpdate();
  if (request.at > now + kPublisherClockLeadMax) return crdt::Error("at: is in the future");
  if (request.at && *request.at < std::chrono::floor<std::chrono::seconds>(update.at))
    return crdt::Error("at: is before the previous update");
  update.order = update.at = std::min(request.at.value_or(now), now);
  for (const auto* earlier : {&current.updates, &current.withdrawn}) {
    if (!earlier->empty())
      update.order = std::max(update.order, earlier->back().order + std::chrono::microseconds(1));
  }
  if (request.title) update.title = without_controls(*request.title, false);
  update.body = without_controls(request.body, true);
  if (current.is_shown()) update.components = current.components();
  for (const auto& checked :
       {check_public_text("title", update.title, kPublicTitleCharsMax),
        check_public_text("body", update.body, kPublicBodyCharsMax),
        set_stage(update, current, request, now), set_components(update, settings, request)}) {
    if (!checked) return checked.error();
  }
  // An incident at the limit can still be ended.
  const bool ends =
      is_final(update.stage) && current.is_shown() && !is_final(current.latest().stage);
  if (current.updates.size() >= kPublicUpdatesMax && !ends) {
    return crdt::Error("body: an incident has at most " + std::to_string(kPublicUpdatesMax) +
                       " updates; withdraw one, or resolve it");
  }
  return update;
}

crdt::Result<Correction> checked_correction(Correction request) {
  if (!request.title && !request.body) return crdt::Error("body: is required without a title");
  crdt::Result<void> checked;
  if (request.title) {
    request.title = without_controls(*request.title, false);
    checked = check_public_text("title", *request.title, kPublicTitleCharsMax);
  }
  if (checked && request.body) {
    request.body = without_controls(*request.body, true);
    checked = check_public_text("body", *request.body, kPublicBodyCharsMax);
  }
  if (!checked) return checked.error();
  return request;
}

crdt::Result<std::string> component_named(const PageSettings& settings, std::string_view typed) {
  for (const auto key : {&Component::id, &Component::name}) {
    for (const Component& one : settings.components) {
      if (equal_ignoring_case(one.*key, trim(typed)))
        return {boost::system::in_place_value, one.id};
    }
  }
  return crdt::Error("there is no component " + quote_typed(typed) +
                     (settings.components.empty()
                          ? "; the page has none"
                          : "; the page has " + comma_list(settings.components, &Component::id)));
}

crdt::Result<void> check_publisher(FeatureContext& context, const PageSettings& settings,
                                   const PublicIncident& incident, const Publisher& publisher) {
  if (publisher.is_operator || settings.publishers.allowed.contains(publisher.actor)) return {};
  oncall::OnCallSetup setup(context);
  for (const std::string& id : setup.people().ids_of(publisher.actor)) {
    if (settings.publishers.allowed.contains(id)) return {};
  }
  // A guest can declare an incident, and so can be its lead.
  if (publisher.is_guest || !setup.admits(publisher.actor))
    return crdt::Error("a guest may publish only if `status_page.publishers` names them");
  const auto source = source_of(context, incident);
  const std::string lead(
      source ? incident::read_incident(source->second, source->first).lead.value() : "");
  if (settings.publishers.permits(publisher.actor, lead)) return {};
  const auto label = [&](const std::string& id) {
    return id == "lead" ? "the incident's lead" : setup.label(id);
  };
  return crdt::Error("you may not publish; ask an operator or one of these: " +
                     comma_list(settings.publishers.allowed, label));
}

crdt::Result<std::vector<PublicIncident>> public_incidents_of(FeatureContext& context,
                                                              const incident::ChannelId& id,
                                                              const crdt::Document& document) {
  std::vector<incident::ChannelId> names = incident::sources_of(document);
  std::erase(names, id);
  names.insert(names.begin(), id);
  std::vector<PublicIncident> found;
  for (const incident::ChannelId& name : names) {
    const std::string hash = to_string(crdt::request_id_of({"status", name.name()}));
    auto one = load_public_incident(context, hash.substr(0, kPublicIdChars));
    if (!one) return one.error();
    one->source = id.name();
    if (found.empty() || one->is_shown()) found.push_back(*std::move(one));
  }
  std::ranges::stable_sort(found, {}, [](const PublicIncident& one) {
    return !one.is_shown() ? 2 : is_final(one.latest().stage) ? 1 : 0;
  });
  return found;
}

std::string update_id_of(const crdt::RequestId& request) {
  return to_string(request).substr(0, kPublicIdChars);
}

bool publish(FeatureContext& context, const PublicIncident& incident, PublicUpdate update,
             const Publisher& publisher, const crdt::RequestId& request) {
  update.id = update_id_of(request);
  if (!store_updates(context, incident, {update},
                     {request, publisher.actor, context.cluster_time()}))
    return false;
  record_on_timeline(context, incident, publisher, request,
                     {.type = incident::EventType::kPublished,
                      .subject = incident.id,
                      .after = markup_from_plain(update.body)});
  return true;
}

bool correct(FeatureContext& context, const PublicIncident& incident, const std::string& update,
             const Correction& correction, const Publisher& publisher) {
  const std::string& title = incident.latest().title;
  const std::string& body = incident.find(update)->body;
  const bool is_idle =
      correction.title.value_or(title) == title && correction.body.value_or(body) == body;
  const std::string key = public_incident_key(incident.id);
  const crdt::RequestId request = context.unique_id();
  auto edit = context.edit(key, {request, publisher.actor, context.cluster_time()});
  if (!edit) return false;
  for (const PublicUpdate& shown : incident.updates) {
    PublicUpdate corrected = shown;
    // Earlier updates repeat the title, which a withdrawal would otherwise bring back.
    if (shown.title == title) corrected.title = correction.title.value_or(title);
    if (shown.id == update) corrected.body = correction.body.value_or(body);
    write_correction(*edit, shown, corrected);
  }
  write_decision(*edit, {.at = context.cluster_time(),
                         .by = publisher.actor,
                         .text = "corrected an update",
                         .is_idle = is_idle,
                         .adds_up = true});
  if (!context.commit_edit(key, *edit)) return false;
  if (is_idle) return true;
  record_on_timeline(
      context, incident, publisher, request,
      {.type = incident::EventType::kPublished,
       .subject = incident.id,
       .after = markup_from_plain("Correction: " +
                                  correction.body.value_or(correction.title.value_or(title)))});
  return true;
}

bool withdraw(FeatureContext& context, const PublicIncident& incident,
              const std::optional<std::string>& update, const Publisher& publisher,
              const crdt::RequestId& request) {
  std::vector<PublicUpdate> traces;
  for (const PublicUpdate& one : incident.updates) {
    if (update && one.id != *update) continue;
    traces.push_back({.order = one.order, .at = one.at, .is_withdrawn = true, .id = one.id});
  }
  if (traces.empty()) return true;
  if (!store_updates(context, incident, traces, {request, publisher.actor, context.cluster_time()}))
    return false;
  record_on_timeline(context, incident, publisher, request,
                     {.type = incident::EventType::kUnpublished, .subject = incident.id});
  return true;
}

std::optional<crdt::WallTime> stale_from(const PageSettings& settings,
                                         const PublicIncident& incident) {
  if (!incident.is_shown() || settings.remind_after.count() == 0) return std::nullopt;
  const PublicUpdate& last = incident.latest();
  if (is_final(last.stage) || last.stage == Stage::kScheduled) return std::nullopt;
  return std::max(last.stored_at + settings.remind_after, last.ends);
}

}  // namespace slack::status_page
