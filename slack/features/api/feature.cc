#include "slack/features/api/feature.h"

#include "crdt/base/deadline.h"
#include "slack/features/api/change_waiters.h"
#include "slack/features/api/corrections.h"
#include "slack/features/api/list_service.h"
#include "slack/features/api/postmortem.h"
#include "slack/features/api/reads.h"
#include "slack/features/api/typed_command.h"
#include "slack/features/api/writes.h"

namespace slack::api {
namespace {

struct ApiRoute {
  std::string_view method;
  std::string_view path;
  std::string_view description;
  RouteResponse (*serve)(const ApiRequest&) = nullptr;  // Null if the route answers later.
  IndexReadResult (*read_index)(const ApiRequest&) = nullptr;
};

// The longest command, even if every character is escaped.
constexpr std::size_t kApiBodyBytesMax = 128 << 10;

constexpr ApiRoute kApiRoutes[] = {
    {"GET", "/api/v1/changes", "Wait for a change; ?version=V&incident=ID"},
    {"GET", "/api/v1/people", "List known people; ?q=TEXT", get_people},
    {"GET", "/api/v1/settings", "List statuses, severities, phases and playbooks", get_settings},
    {"GET", "/api/v1/incidents", "List and search incidents", nullptr, list_incidents},
    {"GET", "/api/v1/tasks", "List open tasks; ?follow_up=true&assignee=me", nullptr, list_tasks},
    {"GET", "/api/v1/insights", "Show figures about incidents; ?weeks=N", nullptr,
     compute_insights},
    {"POST", "/api/v1/incidents", "Declare an incident", post_incident},
    {"GET", "/api/v1/incidents/{}/{}", "Read an incident; ?at=TIME", get_incident},
    {"PATCH", "/api/v1/incidents/{}/{}", "Change an incident", patch_incident},
    {"POST", "/api/v1/incidents/{}/{}/commands", "Run an /ir command", post_command},
    {"POST", "/api/v1/incidents/{}/{}/pages", "Page someone: {to, reason}", post_page},
    {"POST", "/api/v1/incidents/{}/{}/conflicts", "Settle a conflict", settle_conflict},
    {"GET", "/api/v1/incidents/{}/{}/postmortem", "Read the postmortem; ?format=md|json|sections",
     get_postmortem},
    {"PATCH", "/api/v1/incidents/{}/{}/postmortem", "Write the postmortem", patch_postmortem},
    {"GET", "/api/v1/incidents/{}/{}/tasks", "List the tasks", get_tasks},
    {"POST", "/api/v1/incidents/{}/{}/tasks", "Add a task", post_task},
    {"PATCH", "/api/v1/incidents/{}/{}/tasks/{}", "Change a task", patch_task},
    {"DELETE", "/api/v1/incidents/{}/{}/tasks/{}", "Remove a task", delete_task},
    {"GET", "/api/v1/incidents/{}/{}/timeline", "Read the timeline", get_timeline},
    {"POST", "/api/v1/incidents/{}/{}/timeline", "Add a note", post_note},
    {"PATCH", "/api/v1/incidents/{}/{}/timeline/{}", "Edit a note", patch_note},
    {"DELETE", "/api/v1/incidents/{}/{}/timeline/{}", "Remove a note", delete_note},
    {"POST", "/api/v1/incidents/{}/{}/updates", "Post a status update", post_update},
};

class ApiFeature final : public Feature {
 public:
  [[nodiscard]] Manifest manifest() const override {
    Manifest manifest{.name = "api"};
    for (const ApiRoute& route : kApiRoutes) {
      const bool reads = route.method == "GET";
      manifest.routes.push_back({route.method, route.path,
                                 reads ? Access::kViewer : Access::kResponder, route.description,
                                 reads ? kSmallBodyBytesMax : kApiBodyBytesMax});
    }
    return manifest;
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    lists_ = std::make_unique<ListService>(context, settings_);
    waiters_ = std::make_unique<ChangeWaiters>(context);
  }

  void serve(const RouteRequest& request, const Respond& respond) override {
    const ApiRequest call{*context_, request, settings_.get(*context_)};
    for (const ApiRoute& route : kApiRoutes) {
      if (route.method != request.route.method || route.path != request.route.path) continue;
      if (route.serve != nullptr) return respond(route.serve(call));
      if (route.read_index != nullptr) return lists_->serve(route.read_index(call), respond);
    }
    waiters_->serve(call, respond);
  }

  std::optional<crdt::Instant> tick(FeatureContext&) override {
    std::optional<crdt::Instant> deadline = lists_->tick(waiters_->watches_list());
    keep_earliest(deadline, waiters_->tick(lists_->version()));
    return deadline;
  }

 private:
  FeatureContext* context_ = nullptr;
  SettingsCache settings_;
  std::unique_ptr<ListService> lists_;
  std::unique_ptr<ChangeWaiters> waiters_;
};

}  // namespace

std::unique_ptr<Feature> make_api_feature() { return std::make_unique<ApiFeature>(); }

}  // namespace slack::api
