#include "slack/workspace/chat/notify/feature.h"

#include <optional>

#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"
#include "slack/workspace/chat/notify/channel_sweep.h"
#include "slack/workspace/chat/notify/notices.h"
#include "slack/workspace/chat/notify/review_reminders.h"
#include "slack/workspace/chat/notify/watched.h"

namespace slack::chat {
namespace {

constexpr std::chrono::milliseconds kGatherFor{800};  // Changes in a row become one message.
// An activity that is this old on arrival comes from a partition or a restart. Whether it has been
// delivered is in another document, which gets time to arrive too.
constexpr std::chrono::seconds kBacklogAge{10};
constexpr std::chrono::seconds kBacklogWait{5};
// Examining an incident reads its documents. These limits keep requests from waiting for that.
constexpr int kIncidentsPerPass = 8;
constexpr std::chrono::milliseconds kPauseBetweenPasses{5};
// A failed read restarts the replica, and with it the scan. This keeps that from being a busy loop.
constexpr std::chrono::seconds kScanDelay{2};

class NoticeFeature final : public SlackFeature {
 public:
  NoticeFeature(std::shared_ptr<Shared> shared, NoticeLimits limits)
      : shared_(std::move(shared)), limits_(limits) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "notices",
            .key_prefixes = {documents::kIncident.prefix, documents::kNotices.prefix,
                             documents::kActivityRecords, documents::kChannelLink.prefix,
                             kSettingsDocument},
            .initial_rows = 10'000,  // As for boards.
            .counters = {{"notices_posted", "Channel messages, DMs and summaries posted."}}};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {
        .bot_scopes = {"channels:history", "channels:join", "channels:manage", "channels:read",
                       "chat:write", "groups:history", "groups:read", "groups:write", "im:history",
                       "im:write", "reactions:read", "reactions:write", "users:read"},
        .needs_bot_token = true};
  }

  void start(FeatureContext& context) override {
    context_ = &context;
    shared_->calls_slack = true;
    shared_->merges.emplace(context, work::QueuePolicy{});
    // All of a workspace's calls share their rate limits, so notices have the same owner as boards.
    incidents_.emplace(context, work::QueuePolicy{.items_per_pass = kIncidentsPerPass,
                                                  .pause = kPauseBetweenPasses,
                                                  .rests = true,
                                                  .size_max = limits_.incidents,
                                                  .owner_prefix = documents::kBoard.prefix,
                                                  .gate = bot_call_gate(context)});
  }

  bool changed(FeatureContext& context, std::string_view key, std::uint64_t row) override {
    if (key.starts_with(documents::kActivityRecords)) return add_activity(key, row);
    if (documents::kChannelLink.has(key)) {
      const std::string channel(documents::kChannelLink.name_in(key));
      link_stray_incidents(context, channel);
      request_merge(context, *shared_, channel);
      return true;
    }
    if (key.starts_with(kSettingsDocument)) {
      scanned_until_ = "";  // Reminders, announcements and statuses may all have changed.
      return true;
    }
    const auto id = ChannelId::from_key(key);
    if (!id) return true;
    if (sweep_ && documents::kIncident.has(key)) sweep_->changed(*id);
    WatchedIncident* incident = watch(*id);
    if (incident != nullptr) incident->changed(row, documents::kIncident.has(key));
    return incident != nullptr;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_pending_row() const override {
    return incidents_->oldest_row();
  }

  std::optional<crdt::Instant> tick(FeatureContext& context) override {
    const crdt::Instant now = context.now().steady;
    if (!scan_at_) scan_at_ = now + kScanDelay;
    if (scanned_until_ && now >= *scan_at_) {
      scan();
      scan_at_ = now + kPauseBetweenPasses;
    }
    auto deadline = incidents_->run([this](const ChannelId& id) { examine(id); });
    const auto merge = [&](const std::string& channel) { merge_linked(context, channel); };
    keep_earliest(deadline, shared_->merges->run(merge));
    if (scanned_until_) keep_earliest(deadline, *scan_at_);
    if (!sweep_) sweep_.emplace(context, *shared_);
    keep_earliest(deadline, sweep_->tick());
    if (!reviews_) reviews_.emplace(context, *shared_);
    if (!scanned_until_) keep_earliest(deadline, reviews_->tick());
    return deadline;
  }

  [[nodiscard]] Backlog backlog() const override {
    Backlog backlog;
    for (const auto& [id, item] : incidents_->items()) item.state.add_to(backlog);
    backlog.channels = shared_->waiting_channels.status(context_->slack_time());
    return backlog;
  }

 private:
  // Schedules the incident. Returns nullptr if too many are being watched.
  WatchedIncident* watch(const ChannelId& id) {
    if (!incidents_->admits(id)) return nullptr;
    WatchedIncident& incident = incidents_->add(id, *context_, *shared_, id);
    if (!incident.calling()) incidents_->wait_until(id, context_->now().steady + kGatherFor);
    return &incident;
  }

  bool add_activity(std::string_view key, std::uint64_t row) {
    const auto value = context_->record(key);
    if (!value || !*value || !is_activity(**value)) return true;
    const auto activity = decode_activity(**value);
    const auto id = ChannelId::from_key(timeline_document(key));
    if (!activity || !id) return true;
    const auto age = context_->slack_time() - activity->time;
    std::set<std::string> audiences = audiences_of(*activity);
    if (audiences.empty() || age > kNoticeLifetime) return true;
    WatchedIncident* incident = watch(*id);
    if (incident == nullptr) return false;
    auto& activities = incident->memory().activities;
    // One flooded channel must not hold up the log for all others, so it loses its oldest notices.
    if (activities.size() >= limits_.activities_per_incident) activities.erase(activities.begin());
    const crdt::Instant now = context_->now().steady;
    activities.try_emplace(
        crdt::Bytes(key),
        PendingActivity{activity->request, activity->time, activity->order, std::move(audiences),
                        row, age > kBacklogAge ? now + kBacklogWait : now});
    return true;
  }

  void examine(const ChannelId& id) {
    WatchedIncident& incident = incidents_->at(id);
    const auto waits =
        incident.examine([this](const work::Lane& lane) { return incidents_->opens_at(lane); },
                         [this, id] { incidents_->wait_until(id, context_->now().steady); });
    incidents_->set_priority(id, incident.priority());
    if (incident.calling()) return incidents_->wait_for_answer(id);
    if (waits.time) incidents_->wait_until(id, *waits.time);
    for (const work::Lane& lane : waits.lanes) incidents_->wait_in(id, lane, incident.queued_at());
  }

  // Fills the directory, and finds the open incidents, whose reminders need no change to come due.
  void scan() {
    const auto keys =
        context_->document_keys(documents::kIncident.prefix, *scanned_until_, kIncidentsPerPass);
    scanned_until_ = keys.empty() ? std::nullopt : std::optional(keys.back());
    for (const std::string& key : keys) {
      const auto id = ChannelId::from_key(key);
      const auto document = context_->copy_of(key);
      if (!id || !document) continue;
      const Incident incident = read_incident(*document, *id);
      shared_->directory.update(*id, *document, incident, settings_of(*context_).statuses,
                                context_->slack_time());
      if (incident.open() || !open_public_incidents(*context_, *id, *document).empty()) watch(*id);
    }
  }

  std::shared_ptr<Shared> shared_;
  NoticeLimits limits_;
  FeatureContext* context_ = nullptr;
  std::optional<work::Queue<ChannelId, WatchedIncident>> incidents_;
  std::optional<std::string> scanned_until_ = "";  // The last key read. Absent after the scan.
  std::optional<crdt::Instant> scan_at_;
  std::optional<ChannelSweep> sweep_;
  std::optional<ReviewReminders> reviews_;
};

}  // namespace

std::unique_ptr<Feature> make_notice_feature(std::shared_ptr<Shared> shared, NoticeLimits limits) {
  return std::make_unique<NoticeFeature>(std::move(shared), limits);
}

}  // namespace slack::chat
