#include "slack/features/status/admin_api.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/links/merge.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/people/people_list.h"
#include "slack/features/status/listener.h"
#include "slack/features/status/request_body.h"

namespace slack::status_page {
namespace {

constexpr std::size_t kEndedListedMax = 20;
constexpr std::size_t kFilesResponseBytes = 1 << 20;
constexpr std::size_t kPublishBodyBytesMax = 64 << 10;  // Even if every character is escaped.

template <class T>
using StatusResult = boost::system::result<T, RouteResponse>;

struct SourceIncident {
  incident::ChannelId id;
  crdt::Document document;
};

class StatusApi {
 public:
  using Json = nlohmann::json;

  // `page` is null only for overview().
  StatusApi(const StatusCall& call, const Snapshot* page)
      : call_(call),
        context_(call.context),
        page_(page),
        publisher_{call.request.caller.actor(), call.request.caller.role == Role::kOperator,
                   call.request.caller.guest} {}

  RouteResponse overview();
  RouteResponse list();
  RouteResponse show();
  RouteResponse create();
  RouteResponse update();
  RouteResponse amend();
  RouteResponse remove();
  RouteResponse files();

 private:
  // Follows merges. Returns nothing unless the incident is declared and the caller may see it.
  [[nodiscard]] std::optional<SourceIncident> find_source(std::string_view name) const;
  [[nodiscard]] StatusResult<std::vector<PublicIncident>> incidents_of(std::string_view name) const;
  [[nodiscard]] StatusResult<PublicIncident> named_in_path() const;
  // The same, if the caller may change it, and it has the update that the path may name.
  [[nodiscard]] StatusResult<PublicIncident> changed_by_path() const;
  [[nodiscard]] bool may_publish(const PublicIncident& incident) const;
  [[nodiscard]] Json describe(const PublicIncident& incident) const;
  [[nodiscard]] RouteResponse result(const std::string& id, int status) const;
  [[nodiscard]] RouteResponse add(PublicIncident incident, const PublishRequest& asked,
                                  const crdt::RequestId& request) const;
  [[nodiscard]] crdt::RequestId request_id() const {
    return call_.request.idempotency_key.empty() ? context_.unique_id()
                                                 : keyed_request_id(call_.request);
  }

  const StatusCall& call_;
  FeatureContext& context_;
  const Snapshot* page_;
  Publisher publisher_;
};

RouteResponse unreadable_page() {
  return error_response(503, "this peer cannot read the status page's data; try another peer");
}

RouteResponse unstored_update() {
  return error_response(503, "this peer could not store the change; try another peer");
}

nlohmann::json health_names(const Healths& components) {
  nlohmann::json names = nlohmann::json::object();
  for (const auto& [id, health] : components) names[id] = name_of(health);
  return names;
}

std::optional<SourceIncident> StatusApi::find_source(std::string_view name) const {
  const auto named = incident::incident_named(context_, name);
  if (!named) return std::nullopt;
  auto found = incident::follow_merged(context_, *named);
  if (!found) return std::nullopt;
  auto& [id, document] = *found;
  const auto notices = context_.copy_of(id.notice_key());
  const incident::Incident inside = incident::read_incident(document, id);
  if (!notices || !inside.declared ||
      !is_visible_to(call_.request.caller, privacy_of(document, inside, *notices),
                     inside.channel.value_or(id).installation,
                     incident::join_names(audience_of(document, inside, *notices)),
                     context_.settings())) {
    return std::nullopt;
  }
  return SourceIncident{id, std::move(document)};
}

StatusResult<std::vector<PublicIncident>> StatusApi::incidents_of(std::string_view name) const {
  const auto source = find_source(name);
  if (!source)
    return error_response(404, "source: there is no such incident, or you may not see it");
  auto found = public_incidents_of(context_, source->id, source->document);
  if (!found) return unreadable_page();
  return *std::move(found);
}

StatusResult<PublicIncident> StatusApi::named_in_path() const {
  const std::string id(call_.request.parts.at(0));
  auto found = is_public_id(id) ? load_public_incident(context_, id) : PublicIncident();
  if (!found) return unreadable_page();
  if (!found->exists()) return error_response(404, "the status page has no such incident");
  return *std::move(found);
}

bool StatusApi::may_publish(const PublicIncident& incident) const {
  return permits(Access::kResponder, call_.request.caller.role) &&
         check_publisher(context_, page_->settings, incident, publisher_);
}

nlohmann::json StatusApi::describe(const PublicIncident& incident) const {
  if (!incident.is_shown()) return nullptr;
  const crdt::WallTime now = context_.cluster_time();
  const auto time_or_null = [](bool is_set, crdt::WallTime time) {
    return text_or_null(is_set ? timestamp_text(time) : "");
  };
  const auto source = find_source(incident.source);
  const auto stale = stale_from(page_->settings, incident);
  Json out{{"id", incident.id},
           {"url", page_->settings.url_of(incident.id)},
           {"title", incident.latest().title},
           {"status", name_of(incident.stage_at(now))},
           {"components", health_names(incident.components())},
           {"scheduled_for", time_or_null(incident.is_maintenance(), incident.latest().starts)},
           {"scheduled_until", time_or_null(incident.is_maintenance(), incident.latest().ends)},
           {"source", text_or_null(source ? source->id.name() : "")},
           {"source_resolved",
            source && incident::read_incident(source->document, source->id).resolved()},
           {"stale", stale && *stale <= now},
           {"may_publish", may_publish(incident)},
           {"updates", Json::array()}};
  users::PeopleList people(context_);
  for (auto one = incident.updates.rbegin(); one != incident.updates.rend(); ++one) {
    const std::string name = people.name_of(one->origin.author);
    out["updates"].push_back(
        {{"id", one->id},
         {"status", name_of(one->stage)},
         {"body", one->body},
         {"at", timestamp_text(one->at)},
         {"by", {{"id", one->origin.author}, {"name", name.empty() ? one->origin.author : name}}}});
  }
  return out;
}

RouteResponse StatusApi::overview() {
  if (page_ == nullptr) return json_response({{"page", nullptr}});
  const PageSettings& settings = page_->settings;
  Json page{{"title", settings.title},
            {"url", settings.url},
            {"indicator", page_->overall.indicator},
            {"description", page_->overall.description},
            {"served_here", is_served_here(context_.settings(), settings.url)},
            {"components", Json::array()},
            {"stale", Json::array()},
            {"copy", nullptr}};
  for (const Component& one : settings.components) {
    page["components"].push_back(
        {{"id", one.id}, {"name", one.name}, {"status", name_of(page_->components.at(one.id))}});
  }
  for (const PublicIncident* one : page_->incidents) {
    const auto stale = stale_from(settings, *one);
    if (stale && *stale <= context_.cluster_time())
      page["stale"].push_back(settings.url_of(one->id));
  }
  if (!settings.bucket.empty()) {
    const auto verified = call_.copy.verified_at();
    page["copy"] = {{"verified_at", text_or_null(verified ? timestamp_text(*verified) : "")},
                    {"error", text_or_null(call_.copy.error())}};
  }
  return json_response({{"page", std::move(page)}});
}

RouteResponse StatusApi::list() {
  const Form& query = call_.request.query;
  Json all = Json::array();
  if (query.has("source")) {
    const auto found = incidents_of(query.at("source"));
    if (!found) return found.error();
    for (const PublicIncident& one : *found) {
      if (one.is_shown()) all.push_back(describe(one));
    }
    return json_response(
        {{"incidents", std::move(all)}, {"may_publish", may_publish(found->front())}});
  }
  std::size_t ended = 0;
  for (const PublicIncident* one : page_->incidents) {
    if (!one->ended_at(page_->as_of) || ++ended <= kEndedListedMax) all.push_back(describe(*one));
  }
  return json_response({{"incidents", std::move(all)}, {"may_publish", may_publish({})}});
}

RouteResponse StatusApi::show() {
  const auto incident = named_in_path();
  if (!incident) return incident.error();
  return json_response({{"incident", describe(*incident)}});
}

RouteResponse StatusApi::result(const std::string& id, int status) const {
  const auto stored = load_public_incident(context_, id);
  return stored ? json_response({{"incident", describe(*stored)}}, status) : unreadable_page();
}

RouteResponse StatusApi::add(PublicIncident incident, const PublishRequest& asked,
                             const crdt::RequestId& request) const {
  if (const auto allowed = check_publisher(context_, page_->settings, incident, publisher_);
      !allowed)
    return error_response(403, allowed.error().message);
  const PublicUpdate* earlier = asked.is_preview ? nullptr : incident.find(update_id_of(request));
  if (earlier != nullptr) {
    if (!earlier->is_withdrawn && earlier->origin.request != request)
      return error_response(422, "this Idempotency-Key was used for a different request");
    RouteResponse response = result(incident.id, 201);
    response.headers.emplace_back("Idempotent-Replayed", "true");
    return response;
  }
  auto next = next_update(page_->settings, incident, asked.publication, context_.cluster_time());
  if (!next) return error_response(400, "$." + next.error().message);
  if (asked.is_preview) {
    next->id = update_id_of(request);
    next->origin.author = publisher_.actor;
    next->stored_at = context_.cluster_time();
    incident.updates.push_back(*std::move(next));
    return json_response({{"incident", describe(incident)}});
  }
  if (!publish(context_, incident, *std::move(next), publisher_, request)) return unstored_update();
  return result(incident.id, 201);
}

RouteResponse StatusApi::create() {
  const auto asked = parse_publish_request(call_.request.body);
  if (!asked) return error_response(400, asked.error().message);
  const crdt::RequestId request = request_id();
  if (!asked->source.empty()) {
    const auto found = incidents_of(asked->source);
    return found ? add(found->front(), *asked, request) : found.error();
  }
  const auto incident = load_public_incident(context_, update_id_of(request));
  return incident ? add(*incident, *asked, request) : unreadable_page();
}

RouteResponse StatusApi::update() {
  const auto incident = named_in_path();
  if (!incident) return incident.error();
  const auto asked = parse_publish_request(call_.request.body);
  if (!asked) return error_response(400, asked.error().message);
  if (!asked->source.empty())
    return error_response(400, "$.source: belongs in a request to /api/v1/status/incidents");
  return add(*incident, *asked, request_id());
}

StatusResult<PublicIncident> StatusApi::changed_by_path() const {
  auto incident = named_in_path();
  if (!incident) return incident;
  const auto& parts = call_.request.parts;
  if (parts.size() > 1 && incident->find(parts[1]) == nullptr)
    return error_response(404, "the incident has no such update");
  const auto allowed = check_publisher(context_, page_->settings, *incident, publisher_);
  if (!allowed) return error_response(403, allowed.error().message);
  return incident;
}

RouteResponse StatusApi::amend() {
  const auto incident = changed_by_path();
  if (!incident) return incident.error();
  const std::string update(call_.request.parts.at(1));
  if (incident->find(update)->is_withdrawn)
    return error_response(409, "that update has been withdrawn");
  const auto correction = parse_correction(call_.request.body);
  if (!correction) return error_response(400, correction.error().message);
  if (!correct(context_, *incident, update, *correction, publisher_)) return unstored_update();
  return result(incident->id, 200);
}

RouteResponse StatusApi::remove() {
  const auto incident = changed_by_path();
  if (!incident) return incident.error();
  const auto& parts = call_.request.parts;
  const auto update = parts.size() > 1 ? std::optional(std::string(parts[1])) : std::nullopt;
  if (!withdraw(context_, *incident, update, publisher_, context_.unique_id()))
    return unstored_update();
  return result(incident->id, 200);
}

RouteResponse StatusApi::files() {
  std::vector<std::string> paths = call_.site.paths();
  std::ranges::sort(paths);
  Json out{{"files", Json::array()}, {"next", nullptr}};
  std::size_t bytes = 0;
  for (auto path = std::ranges::upper_bound(paths, call_.request.query.at("after"));
       path != paths.end(); ++path) {
    const std::string& body = call_.site.file(*path)->body;
    out["files"].push_back({{"path", *path}, {"content", body}});
    bytes += body.size();
    if (bytes < kFilesResponseBytes) continue;
    out["next"] = *path;
    break;
  }
  return json_response(out);
}

}  // namespace

std::vector<Route> admin_routes(const std::function<StatusCall(const RouteRequest&)>& call_for) {
  const auto api = [&](RouteResponse (StatusApi::*serve)(), bool needs_page = true) {
    return [call_for, serve, needs_page](const RouteRequest& request) {
      const StatusCall call = call_for(request);
      const auto page = call.site.refresh();
      if (!page) return unreadable_page();
      if (*page == nullptr && needs_page) return error_response(404, kNoStatusPage);
      if (request.idempotency_key.size() > kIdempotencyKeyBytesMax)
        return error_response(400, "an Idempotency-Key has at most 255 bytes");
      return (StatusApi(call, *page).*serve)();
    };
  };
  return {
      {"GET", kStatusOverviewPath, Access::kViewer, "Show the status page and its copy",
       api(&StatusApi::overview, /*needs_page=*/false)},
      {"GET", kStatusFilesPath, Access::kViewer, "Read the public files; ?after=NEXT",
       api(&StatusApi::files), QueryNames({"after"})},
      {"GET", "/api/v1/status/incidents", Access::kViewer, "List public incidents; ?source=ID",
       api(&StatusApi::list), QueryNames({"source"})},
      {"POST", "/api/v1/status/incidents", Access::kResponder,
       "Publish an incident or a maintenance", api(&StatusApi::create), QueryNames(),
       kPublishBodyBytesMax},
      {"GET", "/api/v1/status/incidents/{}", Access::kViewer, "Read a public incident",
       api(&StatusApi::show)},
      {"DELETE", "/api/v1/status/incidents/{}", Access::kResponder, "Withdraw a public incident",
       api(&StatusApi::remove)},
      {"POST", "/api/v1/status/incidents/{}/updates", Access::kResponder, "Publish an update",
       api(&StatusApi::update), QueryNames(), kPublishBodyBytesMax},
      {"PATCH", "/api/v1/status/incidents/{}/updates/{}", Access::kResponder,
       "Correct the text of an update", api(&StatusApi::amend), QueryNames(), kPublishBodyBytesMax},
      {"DELETE", "/api/v1/status/incidents/{}/updates/{}", Access::kResponder, "Withdraw an update",
       api(&StatusApi::remove)},
  };
}

}  // namespace slack::status_page
