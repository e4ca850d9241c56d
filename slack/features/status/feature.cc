#include "slack/features/status/feature.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/deadline.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/people/people_list.h"
#include "slack/domain/status/publishing.h"
#include "slack/features/status/admin_api.h"
#include "slack/features/status/listener.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/work/wait_list.h"

namespace slack::status_page {
namespace {

// A component can have any name, also one that means people elsewhere.
crdt::Result<void> resolve_publishers(const ApplyPreview& preview, const std::string& path,
                                      nlohmann::json& section) {
  if (member(section, "publishers") == nullptr) return {};
  nlohmann::json part{{"publishers", section["publishers"]}};
  auto resolved = users::resolve_to_ids(preview, path, part);
  section["publishers"] = part["publishers"];
  return resolved;
}

void review_status_page(const ApplyPreview& preview, std::vector<std::string>& warnings) {
  const nlohmann::json& section = child(preview.file, "status_page");
  if (section.is_null() || preview.peer == nullptr || !preview.peer->has_cluster() ||
      member(section, "s3") != nullptr ||
      is_served_here(preview.peer->settings, string_at(section, "url"))) {
    return;
  }
  warnings.emplace_back(
      "$.status_page: this peer does not serve the page; set `url` to the console's address with "
      "/ui/status, or set status.listen in each peer's configuration and restart it");
}

Findings check_status_page(const nlohmann::json& response) {
  const nlohmann::json& page = child(response, "page");
  Findings findings;
  if (page.is_null()) return findings;
  if (!true_at(page, "served_here") && child(page, "copy").is_null()) {
    findings.push_back({"status-page-not-served",
                        "This peer does not serve the status page, and there is no copy in S3",
                        "Set status.listen in its configuration and restart it", false});
  }
  if (const std::string error = string_at(child(page, "copy"), "error"); !error.empty()) {
    findings.push_back({"status-copy-failing",
                        "This peer cannot update the status page's copy: " + escape_control(error),
                        "Check status_page.s3, this peer's s3 section, and that its credentials "
                        "may get, put and list objects there"});
  }
  for (const nlohmann::json& url : child(page, "stale")) {
    findings.push_back(with_self_alert(
        SelfAlert::kNever, {"status-page-stale",
                            "The status page has an open incident without a recent update: " +
                                escape_control(url.is_string() ? url.get<std::string>() : ""),
                            "Publish an update or resolve it, on the console's Status page"}));
  }
  return findings;
}

class StatusFeature final : public Feature, private work::Worker {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "status",
            .initial_rows = 0,  // Site reads everything when it is first used.
            .hooks = {.shared_keys = {{.key = kPageSettingsKey,
                                       .validate = validate_single<read_page_settings>,
                                       .read = read_page_settings,
                                       .section = "status_page",
                                       .review = in_one_step<&review_status_page>,
                                       .is_merged = true,
                                       .resolve = resolve_publishers}},
                      .health_checks = {{kStatusOverviewPath, check_status_page}}}};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    site_ = std::make_unique<Site>(context);
    copy_ = std::make_unique<SiteCopy>(context, *site_);
  }

  [[nodiscard]] std::vector<Route> routes() override {
    std::vector<Route> routes = admin_routes([this](const RouteRequest& request) {
      return StatusCall{*context_, request, *site_, *copy_};
    });
    for (Route& route : site_routes([this]() -> Site& { return *site_; }))
      routes.push_back(std::move(route));
    return routes;
  }

  [[nodiscard]] work::Workers workers() override { return {this}; }

  [[nodiscard]] Backlog backlog() const override {
    return {
        .gauges = {
            {"status_incidents_stale",
             "Open incidents on the status page that lack a recent update.", stale_count()},
            {"status_copy_failing", "1 if this peer cannot update the status page's copy in S3.",
             copy_->error().empty() ? 0U : 1U}}};
  }

 private:
  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kPublicIncident.prefix, documents::kComponentStarts.prefix,
            kPageSettingsDocument};
  }

  bool changed(const work::Change& change) override {
    site_->changed(change.key);
    return true;
  }

  std::optional<crdt::Instant> tick() override {
    const crdt::Instant now = context_->now().steady;
    const auto page = site_->refresh();
    if (!page) return now + work::kRepairWait;
    std::optional<crdt::Instant> deadline = copy_->tick(*page);
    if (!site_->record_new_components()) keep_earliest(deadline, now + work::kRepairWait);
    if (*page != nullptr && !(*page)->settings.bucket.empty())
      keep_earliest(deadline, now + ((*page)->valid_until - context_->cluster_time()));
    return deadline;
  }

  // Site reads everything when it is first used.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  [[nodiscard]] std::size_t stale_count() const {
    const auto page = site_->refresh();
    if (!page || *page == nullptr) return 0;
    return static_cast<std::size_t>(
        std::ranges::count_if((*page)->incidents, [&](const PublicIncident* one) {
          const auto stale = stale_from((*page)->settings, *one);
          return stale && *stale <= context_->cluster_time();
        }));
  }

  FeatureContext* context_ = nullptr;
  std::unique_ptr<Site> site_;
  std::unique_ptr<SiteCopy> copy_;
};

}  // namespace

std::unique_ptr<Feature> make_feature() { return std::make_unique<StatusFeature>(); }

}  // namespace slack::status_page
