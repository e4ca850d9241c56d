#include "slack/workspace/chat/archiver.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>

#include "slack/base/json/json_reader.h"
#include "slack/domain/incident/links/series.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/worker.h"
#include "slack/workspace/chat/notify/channel_facts.h"
#include "slack/workspace/feature/slack_feature.h"

namespace slack::chat {
namespace {

constexpr std::chrono::hours kArchiveRoundEvery{6};
// After a start, a failure or a partition. The peers agree on an owner and catch up meanwhile.
constexpr std::chrono::seconds kArchiveWait{30};
constexpr std::chrono::seconds kArchiveCallEvery{4};  // Slack allows 20 a minute.
constexpr std::chrono::milliseconds kArchiveSkipPause{5};
constexpr std::size_t kArchiveRefusalsMax = 16;

// Returns the channel if the incident is the first in one that Muster created, and all incidents
// there were resolved before `time`. Corrupt documents count as open.
std::optional<ChannelId> idle_channel_of(FeatureContext& context, const ChannelId& first,
                                         crdt::WallTime time) {
  if (!first.is_placeholder() || first.number() != 1) return std::nullopt;
  std::optional<ChannelId> channel;
  for (const ChannelId& id : series_of(context, first)) {
    const auto document = context.copy_of(id.incident_key());
    if (!document) return std::nullopt;
    const Incident incident = read_incident(*document, id);
    if (id != first && !incident.declared) continue;
    const auto notices = context.copy_of(id.notice_key());
    // The phase has the time of the command, even if the resolution was dated back.
    if (!incident.resolved() || incident.phase.time() > time || incident.archived ||
        incident.merged_into || !notices || notices->winner(kLeftAlonePath) != nullptr) {
      return std::nullopt;
    }
    if (id == first) channel = incident.channel;
  }
  return channel;
}

class Archiver final : public SlackFeature, private work::Worker {
 public:
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "archiver", .initial_rows = 0};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.bot_scopes = {"channels:history", "channels:manage", "groups:history", "groups:write"},
            .needs_bot_token = true};
  }

  void start(FeatureContext& context) override { context_ = &context; }
  [[nodiscard]] work::Workers workers() override { return {this}; }
  [[nodiscard]] Backlog backlog() const override { return backlog_; }

 private:
  [[nodiscard]] work::Prefixes follows() const override { return {kSettingsDocument}; }

  bool changed(const work::Change&) override {
    begin_round(context_->now().steady + kArchiveWait);
    return true;
  }

  std::optional<crdt::Instant> tick() override {
    const crdt::Instant now = context_->now().steady;
    if (!is_started_) begin_round(now + kArchiveWait);
    if (is_calling_) return std::nullopt;
    if (next_step_ && *next_step_ <= now) step(*context_);
    return next_step_;
  }

  // Each start begins a round.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  // How far the channel of one incident has been searched for Slack's note of an unarchiving. That
  // finds those whose event was lost or never recorded.
  struct Search {
    std::string key{};
    std::string cursor{};
    bool is_done = false;
  };

  void begin_round(crdt::Instant at) {
    is_started_ = true;
    passed_key_.clear();
    search_ = {};
    next_step_ = at;
  }

  void step(FeatureContext& context) {
    const crdt::Instant now = context.now().steady;
    const std::chrono::days delay = settings_of(context).archive_after;
    if (passed_key_.empty()) backlog_ = {};
    next_step_ = now + kArchiveWait;
    if (delay.count() == 0) return next_step_.reset();
    // The other side may have reopened an incident.
    if (context.cluster().partitioned()) return;
    const auto keys = context.document_keys(documents::kIncident.prefix, passed_key_, 1);
    if (keys.empty()) return begin_round(now + kArchiveRoundEvery);
    const auto id = ChannelId::from_key(keys.front());
    const auto channel =
        id ? idle_channel_of(context, *id, context.cluster_time() - delay) : std::nullopt;
    if (id && channel && context.owns(documents::kBoard.key() + channel->installation))
      return call(context, *id, *channel);
    passed_key_ = keys.front();
    next_step_ = now + kArchiveSkipPause;
  }

  void call(FeatureContext& context, const ChannelId& id, const ChannelId& channel) {
    if (search_.key != id.incident_key()) search_ = {id.incident_key()};
    const bool archives = search_.is_done;
    next_step_ = context.now().steady + kArchiveCallEvery;
    is_calling_ = context.slack().call(
        {channel.installation, archives ? kArchiveChannel : kReadHistory},
        archives ? json_text({{"channel", channel.channel}})
                 : history_arguments(channel.channel, {}, search_.cursor),
        [this, &context, id, channel, archives](const ApiOutcome& outcome) {
          is_calling_ = false;
          if (outcome.transient()) {
            next_step_ = context.now().steady + kArchiveWait;
          } else if (outcome.verdict != ApiVerdict::kDone && !is_out_of_reach(outcome.error)) {
            report(id, channel, outcome);
          } else if (archives || outcome.verdict != ApiVerdict::kDone || read_page(outcome)) {
            context.update(id.notice_key(), context.slack_time(),
                           [](crdt::Edit& edit) { set_presence(edit, kLeftAlonePath, true); });
          }
        });
  }

  // Someone has archived or deleted the channel, or removed the app from it.
  static bool is_out_of_reach(std::string_view error) {
    return error == "already_archived" || error == "channel_not_found" || error == "not_in_channel";
  }

  // Returns whether the page of messages has an unarchiving.
  bool read_page(const ApiOutcome& outcome) {
    const nlohmann::json page = outcome.json();
    for (const nlohmann::json& message : child(page, "messages")) {
      if (string_at(message, "subtype").ends_with("_unarchive")) return true;
    }
    search_.cursor = string_at(child(page, "response_metadata"), "next_cursor");
    search_.is_done = search_.cursor.empty();
    return false;
  }

  // The next round tries again.
  void report(const ChannelId& id, const ChannelId& channel, const ApiOutcome& outcome) {
    if (backlog_.refused.size() < kArchiveRefusalsMax)
      backlog_.refused[channel.name()] = outcome.error;
    if (!outcome.scope.empty()) backlog_.missing_scopes.insert(outcome.scope);
    passed_key_ = id.incident_key();
  }

  FeatureContext* context_ = nullptr;
  bool is_started_ = false;
  bool is_calling_ = false;
  std::optional<crdt::Instant> next_step_;  // Absent while archiving is off.
  std::string passed_key_;                  // The last incident that this round has finished.
  Search search_;
  Backlog backlog_;  // Of this round, or of the last one.
};

}  // namespace

std::unique_ptr<Feature> make_archiver() { return std::make_unique<Archiver>(); }

}  // namespace slack::chat
