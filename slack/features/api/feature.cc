#include "slack/features/api/feature.h"

#include "crdt/base/deadline.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/features/api/change_waiters.h"
#include "slack/features/api/corrections.h"
#include "slack/features/api/labels.h"
#include "slack/features/api/lists.h"
#include "slack/features/api/postmortem.h"
#include "slack/features/api/reads.h"
#include "slack/features/api/typed_command.h"
#include "slack/features/api/writes.h"
#include "slack/runtime/feature/worker.h"

namespace slack::api {
namespace {

// The longest command, even if every character is escaped.
constexpr std::size_t kApiBodyBytesMax = 128 << 10;

class ApiFeature final : public Feature, private work::Ticker {
 public:
  explicit ApiFeature(std::shared_ptr<alerts::PageDirectory> pages) : pages_(std::move(pages)) {}

  [[nodiscard]] Manifest manifest() const override { return {.name = "api"}; }

  void start(FeatureContext& context) override {
    context_ = &context;
    lists_ = std::make_unique<LiveIndex>(context);
    waiters_ = std::make_unique<ChangeWaiters>(context);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    const auto wait_for_change = [this](const ApiRequest& call, const Respond& respond) {
      waiters_->serve(call, respond);
    };
    return {
        {"GET", "/api/v1/changes", Access::kViewer, "Wait for a change; ?version=V&incident=ID",
         with_call(wait_for_change), QueryNames({"version", "incident"})},
        {"GET", "/api/v1/people", Access::kViewer, "List known people; ?q=TEXT",
         with_call(get_people), QueryNames({"q"})},
        {"GET", "/api/v1/settings", Access::kViewer, "List what the forms offer",
         with_call(get_settings)},
        {"GET", "/api/v1/incidents", Access::kViewer, "List and search incidents",
         from_index(list_incidents),
         QueryNames({"q", "state", "severity", "phase", "lead", "participant", "since", "until",
                     "mark", "alert", "paged", "at_night", "acknowledged", "postmortems", "team",
                     "service", "label", "limit", "after"})},
        {"GET", "/api/v1/tasks", Access::kViewer, "List open tasks; ?follow_up=true&assignee=me",
         from_index(list_tasks),
         QueryNames({"assignee", "follow_up", "overdue", "limit", "after"})},
        {"GET", "/api/v1/insights", Access::kViewer, "Show figures about incidents; ?weeks=N",
         from_index(compute_insights), QueryNames({"weeks", "team", "service", "label"})},
        {"POST", "/api/v1/declaration-preview", Access::kResponder,
         "Show whom a declaration would wake", with_call(post_declaration_preview), QueryNames(),
         kApiBodyBytesMax},
        change("POST", "/api/v1/incidents", "Declare an incident", post_incident),
        {"GET", "/api/v1/incidents/{}/{}", Access::kViewer, "Read an incident; ?at=TIME",
         with_call(get_incident), QueryNames({"at"})},
        change("PATCH", "/api/v1/incidents/{}/{}", "Change an incident", patch_incident),
        change("POST", "/api/v1/incidents/{}/{}/commands", "Run an /ir command", post_command),
        change("POST", "/api/v1/incidents/{}/{}/pages", "Page someone: {to, reason}", post_page),
        change("POST", "/api/v1/incidents/{}/{}/conflicts", "Settle a conflict", settle_conflict),
        change("POST", "/api/v1/incidents/{}/{}/merge-report", "Answer the merge report",
               answer_merge_report),
        {"GET", "/api/v1/incidents/{}/{}/postmortem", Access::kViewer,
         "Read the postmortem; ?format=md|json|sections", with_call(get_postmortem),
         QueryNames({"format"})},
        change("PATCH", "/api/v1/incidents/{}/{}/postmortem", "Write the postmortem",
               patch_postmortem),
        {"GET", "/api/v1/incidents/{}/{}/tasks", Access::kViewer, "List the tasks",
         with_call(get_tasks)},
        change("POST", "/api/v1/incidents/{}/{}/tasks", "Add a task", post_task, Access::kScribe),
        change("PATCH", "/api/v1/incidents/{}/{}/tasks/{}", "Change a task", patch_task,
               Access::kScribe),
        change("DELETE", "/api/v1/incidents/{}/{}/tasks/{}", "Remove a task", delete_task),
        change("POST", "/api/v1/incidents/{}/{}/tasks/{}/ticket", "Create a task's ticket",
               post_ticket),
        {"GET", "/api/v1/incidents/{}/{}/timeline", Access::kViewer, "Read the timeline",
         with_call(get_timeline)},
        change("POST", "/api/v1/incidents/{}/{}/timeline", "Add a note", post_note,
               Access::kScribe),
        change("PATCH", "/api/v1/incidents/{}/{}/timeline/{}", "Edit a note", patch_note),
        change("DELETE", "/api/v1/incidents/{}/{}/timeline/{}", "Remove a note", delete_note),
        change("POST", "/api/v1/incidents/{}/{}/updates", "Post a status update", post_update),
    };
  }

  work::Workers workers() override { return {this}; }

  std::optional<crdt::Instant> tick() override {
    std::optional<crdt::Instant> deadline = lists_->update(waiters_->watches_list());
    keep_earliest(deadline, waiters_->tick(lists_->version()));
    return deadline;
  }

 private:
  RouteHandler with_call(const HandlerOf<const ApiRequest&>& serve) {
    return [this, serve](const RouteRequest& request, const Respond& respond) {
      serve({*context_, request, settings_of(*context_), *pages_}, respond);
    };
  }

  RouteHandler from_index(const HandlerOf<LiveIndex&, const ApiRequest&>& serve) {
    return with_call([this, serve](const ApiRequest& call, const Respond& respond) {
      serve(*lists_, call, respond);
    });
  }

  Route change(std::string_view method, std::string_view path, std::string_view description,
               RouteResponse (*serve)(const ApiRequest&), Access access = Access::kResponder) {
    return {method, path, access, description, with_call(serve), QueryNames(), kApiBodyBytesMax};
  }

  std::shared_ptr<alerts::PageDirectory> pages_;
  FeatureContext* context_ = nullptr;
  std::unique_ptr<LiveIndex> lists_;
  std::unique_ptr<ChangeWaiters> waiters_;
};

}  // namespace

std::unique_ptr<Feature> make_api_feature(std::shared_ptr<alerts::PageDirectory> pages) {
  return std::make_unique<ApiFeature>(std::move(pages));
}

}  // namespace slack::api
