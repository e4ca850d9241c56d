#include "slack/workspace/chat/notify/feature.h"

#include <optional>

#include "slack/domain/incident/links/links.h"
#include "slack/domain/incident/links/touches.h"
#include "slack/domain/incident/model/history.h"
#include "slack/domain/incident/notices/notices.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/timeline_key.h"
#include "slack/runtime/feature/worker.h"
#include "slack/workspace/chat/notify/channel_sweep.h"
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

// Examines the incidents that have changed, and those whose reminders can come due.
class IncidentWatch final : public work::Worker {
 public:
  // All of a workspace's calls share their rate limits, so notices have the same owner as boards.
  IncidentWatch(FeatureContext& context, Shared& shared, NoticeLimits limits)
      : context_(context),
        shared_(shared),
        limits_(limits),
        incidents_(context, {.items_per_pass = kIncidentsPerPass,
                             .pause = kPauseBetweenPasses,
                             .rests = true,
                             .size_max = limits.incidents,
                             .owner_prefix = documents::kBoard.prefix,
                             .gate = bot_call_gate(context)}) {}

  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kIncident.prefix, documents::kNotices.prefix, documents::kActivityRecords,
            kSettingsDocument};
  }

  bool changed(const work::Change& change) override {
    const auto& [key, row, touch] = change;
    if (key.starts_with(documents::kActivityRecords)) return add_activity(key, row);
    if (key.starts_with(kSettingsDocument)) {
      scanned_until_ = "";  // Reminders, announcements and statuses may all have changed.
      return true;
    }
    const auto id = ChannelId::from_key(key);
    if (!id) return true;
    const bool is_incident = documents::kIncident.has(key);
    const auto report = [&](const ChannelId& one, bool may_have_merge_report) {
      WatchedIncident* incident = watch(one);
      if (incident == nullptr) return false;
      incident->changed(change.row, is_incident);
      incident->memory().may_have_merge_report |= may_have_merge_report;
      return true;
    };
    const auto earlier = is_incident ? open_predecessor(context_, *id, change) : std::nullopt;
    return (!earlier || report(*earlier, true)) &&
           report(*id, is_incident && may_follow_partition(context_, *id, change));
  }

  std::optional<crdt::Instant> tick() override {
    const crdt::Instant now = context_.now().steady;
    if (!scan_at_) scan_at_ = now + kScanDelay;
    if (scanned_until_ && now >= *scan_at_) {
      scan();
      scan_at_ = now + kPauseBetweenPasses;
    }
    shared_.directory.is_complete = !scanned_until_;
    auto deadline = incidents_.run([this](const ChannelId& id) { examine(id); });
    if (scanned_until_) keep_earliest(deadline, *scan_at_);
    return deadline;
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return incidents_.oldest_row();
  }

  [[nodiscard]] Backlog backlog() const {
    Backlog backlog;
    for (const auto& [id, item] : incidents_.items()) item.state.add_to(backlog);
    backlog.channels = shared_.waiting_channels.status(context_.slack_time());
    return backlog;
  }

 private:
  // Schedules the incident. Returns nullptr if too many are being watched.
  WatchedIncident* watch(const ChannelId& id) {
    if (!incidents_.admits(id)) return nullptr;
    WatchedIncident& incident = incidents_.add(id, context_, shared_, id);
    if (!incident.calling()) incidents_.wait_until(id, context_.now().steady + kGatherFor);
    return &incident;
  }

  bool add_activity(std::string_view key, std::uint64_t row) {
    const auto activity = load_activity(context_, key);
    const auto id = ChannelId::from_key(timeline_document(key));
    if (!activity || !id) return true;
    const auto age = context_.slack_time() - activity->time;
    std::set<std::string> audiences = audiences_of(context_, *activity, Carrier::kSlack);
    if (audiences.empty() || age > kNoticeLifetime) return true;
    WatchedIncident* incident = watch(*id);
    if (incident == nullptr) return false;
    auto& activities = incident->memory().activities;
    // One flooded channel must not hold up the log for all others, so it loses its oldest notices.
    if (activities.size() >= limits_.activities_per_incident) activities.erase(activities.begin());
    const crdt::Instant now = context_.now().steady;
    activities.try_emplace(
        crdt::Bytes(key),
        PendingActivity{activity->request, activity->time, activity->order, std::move(audiences),
                        row, age > kBacklogAge ? now + kBacklogWait : now});
    return true;
  }

  void examine(const ChannelId& id) {
    WatchedIncident& incident = incidents_.at(id);
    const auto waits =
        incident.examine([this](const work::Lane& lane) { return incidents_.opens_at(lane); },
                         [this, id] { incidents_.wait_until(id, context_.now().steady); });
    incidents_.set_priority(id, incident.priority());
    if (incident.calling()) return incidents_.wait_for_answer(id);
    if (waits.time) incidents_.wait_until(id, *waits.time);
    for (const work::Lane& lane : waits.lanes) incidents_.wait_in(id, lane, incident.queued_at());
  }

  // Fills the directory, and finds the open incidents, whose reminders need no change to come due.
  void scan() {
    const auto keys =
        context_.document_keys(documents::kIncident.prefix, *scanned_until_, kIncidentsPerPass);
    scanned_until_ = keys.empty() ? std::nullopt : std::optional(keys.back());
    for (const std::string& key : keys) {
      const auto id = ChannelId::from_key(key);
      const auto document = context_.copy_of(key);
      if (!id || !document) continue;
      const Incident incident = read_incident(*document, *id);
      shared_.directory.update(*id, *document, incident, settings_of(context_).statuses,
                               context_.slack_time());
      if (!incident.open() && open_public_incidents(context_, *id, *document).empty()) continue;
      if (WatchedIncident* open = watch(*id)) open->memory().may_have_merge_report = true;
    }
  }

  FeatureContext& context_;
  Shared& shared_;
  NoticeLimits limits_;
  work::Queue<ChannelId, WatchedIncident> incidents_;
  std::optional<std::string> scanned_until_ = "";  // The last key read. Absent after the scan.
  std::optional<crdt::Instant> scan_at_;
};

// Merges the incidents that have turned out to share a channel.
class ChannelMerges final : public work::Worker {
 public:
  ChannelMerges(FeatureContext& context, Shared& shared)
      : context_(context),
        shared_(shared),
        channels_(shared.merges.emplace(context, work::QueuePolicy{})) {}

  [[nodiscard]] work::Prefixes follows() const override { return {documents::kChannelLink.prefix}; }

  bool changed(const work::Change& change) override {
    const std::string channel(documents::kChannelLink.name_in(change.key));
    link_stray_incidents(context_, channel);
    request_merge(context_, shared_, channel);
    if (channels_.items().contains(channel)) channels_.set_row(channel, change.row);
    return true;
  }

  std::optional<crdt::Instant> tick() override {
    return channels_.run([this](const std::string& channel) { merge_linked(context_, channel); });
  }

  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override {
    return channels_.oldest_row();
  }

 private:
  FeatureContext& context_;
  Shared& shared_;
  work::Queue<std::string>& channels_;
};

class NoticeFeature final : public SlackFeature {
 public:
  NoticeFeature(std::shared_ptr<Shared> shared, NoticeLimits limits)
      : shared_(std::move(shared)), limits_(limits) {}

  [[nodiscard]] Manifest manifest() const override {
    return {.name = "notices",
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
    shared_->calls_slack = true;
    workers_ = {&incidents_.emplace(context, *shared_, limits_),
                &merges_.emplace(context, *shared_), &sweep_.emplace(context, *shared_),
                &reviews_.emplace(context, *shared_)};
  }

  [[nodiscard]] work::Workers workers() override { return workers_; }
  [[nodiscard]] Backlog backlog() const override { return incidents_->backlog(); }

 private:
  std::shared_ptr<Shared> shared_;
  NoticeLimits limits_;
  std::optional<IncidentWatch> incidents_;
  std::optional<ChannelMerges> merges_;
  std::optional<ChannelSweep> sweep_;
  std::optional<ReviewReminders> reviews_;
  work::Workers workers_;
};

}  // namespace

std::unique_ptr<Feature> make_notice_feature(std::shared_ptr<Shared> shared, NoticeLimits limits) {
  return std::make_unique<NoticeFeature>(std::move(shared), limits);
}

}  // namespace slack::chat
