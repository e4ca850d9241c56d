#include "slack/workspace/alert_messages/feature.h"

#include <algorithm>
#include <utility>

#include "slack/domain/incident/model/audience.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/work/queue.h"
#include "slack/workspace/alert_messages/poster.h"
#include "slack/workspace/alert_messages/sample.h"
#include "slack/workspace/feature/workspaces.h"

namespace slack::alert_messages {
namespace {

// Changes in a row become one call, and a new alert has its page by then.
constexpr std::chrono::seconds kAlertGatherFor{1};
// For all channels together. It is a third of Slack's limit for updates, which boards need too.
constexpr std::chrono::seconds kAlertCallEvery{4};
constexpr int kAlertCallBurst = 10;
constexpr std::chrono::microseconds kRestPerShownAlert{500};  // Between two plans of a channel.
constexpr std::chrono::minutes kReplanEvery{1};  // Schedules and maintenance are not followed.
constexpr std::chrono::seconds kWorkspaceRetry{10};

struct AlertChannel {
  AlertChannel(FeatureContext& context, std::string channel)
      : poster(context, std::move(channel)) {}

  Poster poster;
  std::set<Home> homes;
  bool has_steps = false;
  crdt::Instant planned_at = crdt::Instant::min();
};

class ChannelKeeper final : public work::Worker {
 public:
  explicit ChannelKeeper(FeatureContext& context)
      : context_(context),
        roster_(context),
        workspaces_(context),
        channels_(context, {.rests = true, .owner_prefix = documents::kBoard.prefix}) {}

  [[nodiscard]] work::Prefixes follows() const override {
    return {documents::kKeyedAlert.prefix,   documents::kGroupedAlert.prefix,
            documents::kShared.prefix,       documents::kAlertMessages.prefix,
            documents::kServicePages.prefix, documents::kIncident.prefix,
            documents::kNotices.prefix};
  }

  bool changed(const work::Change& change) override {
    const std::string_view key = change.key;
    if (alerts::is_record_key(key)) {
      roster_.record_changed(std::string(key));
    } else if (documents::kShared.has(key)) {
      roster_.config_changed();
    } else if (documents::kAlertMessages.has(key)) {
      schedule(std::string(documents::kAlertMessages.name_in(key)));
    } else if (const auto id = channels_.size() == 0 ? std::nullopt : Home::from_key(key)) {
      for (const auto& [channel, item] : channels_.items()) {
        if (item.state.homes.contains(*id)) schedule(channel);
      }
    }
    return true;
  }

  // The roster finds the open alerts after a restart.
  [[nodiscard]] std::optional<std::uint64_t> oldest_row() const override { return std::nullopt; }

  std::optional<crdt::Instant> tick() override {
    if (!std::exchange(is_started_, true)) {
      for (const std::string& key :
           context_.document_keys(documents::kAlertMessages.prefix, {}, SIZE_MAX))
        changed({key});
    }
    roster_.catch_up();
    for (const std::string& channel : roster_.take_changed()) schedule(channel);
    if (!roster_.is_complete()) {
      return context_.now().steady +
             (roster_.config() == nullptr ? work::kRepairWait : work::kSlicePause);
    }
    return channels_.run([this](const std::string& channel) { examine(channel); });
  }

  [[nodiscard]] Backlog backlog() const {
    Backlog backlog;
    for (const auto& [channel, item] : channels_.items()) {
      backlog.waiting += item.state.has_steps ? 1 : 0;
      if (item.state.has_steps) item.state.poster.add_to(backlog, installation_);
    }
    return backlog;
  }

 private:
  void schedule(const std::string& channel) {
    if (channels_.add(channel, context_, channel).poster.attempts().running) return;
    channels_.wait_until(channel, context_.now().steady + kAlertGatherFor +
                                      kRestPerShownAlert * roster_.alerts_in(channel).size());
  }

  // With the installation's real name, this feature has the owner and the rate limits of boards.
  bool knows_installation() {
    if (!serves_one_workspace(context_.settings())) installation_ = kDefaultWorkspace;
    if (installation_.empty() && asks_again_at_ <= context_.now().steady) {
      asks_again_at_ = context_.now().steady + kWorkspaceRetry;
      workspaces_.find_default([this](const std::string& found) { installation_ = found; });
    }
    return !installation_.empty();
  }

  void examine(const std::string& name) {
    const crdt::Instant now = context_.now().steady;
    AlertChannel& channel = channels_.at(name);
    const alerts::AlertConfig* config = roster_.config();
    const auto document = context_.copy_of(ledger_key(name));
    if (config == nullptr || !document) return channels_.wait_until(name, now + work::kRepairWait);
    const std::vector<PostedMessage> ledger = read_ledger(*document);
    if (ledger.empty() && roster_.alerts_in(name).empty()) return;
    if (!knows_installation()) return channels_.wait_until(name, now + kAlertGatherFor);
    channels_.wait_until(name, now + kReplanEvery);
    const bool owns = channels_.enter(name, {installation_, {}}, now);
    channel.has_steps = false;
    // The other peers plan only to forget abandoned alerts.
    if (!owns && now < channel.planned_at + kReusedWithin) return;
    channel.planned_at = now;
    const alerts::Moment moment(context_, *config, future_times_);
    ChannelPlan plan = plan_channel(context_, moment, roster_.alerts_in(name), ledger);
    for (const std::string& key : plan.abandoned) roster_.forget(key);
    if (!owns) return;
    channel.homes = std::move(plan.homes);
    channel.has_steps = !plan.steps.empty();
    if (plan.changes_at && *plan.changes_at < moment.around().now + kReplanEvery)
      channels_.wait_until(name, now + (*plan.changes_at - moment.around().now) + kAlertGatherFor);
    if (!plan.expired.empty()) {
      context_.update(ledger_key(name), moment.around().now, [&](crdt::Edit& edit) {
        for (const std::string& id : plan.expired) remove_message(edit, id);
      });
    }
    start_step(name, channel.poster, plan.steps);
  }

  void start_step(const std::string& name, Poster& poster, const std::vector<MessageStep>& steps) {
    const crdt::Instant now = context_.now().steady;
    const MessageStep* step = poster.choose(steps);
    if (step == nullptr && !steps.empty()) channels_.wait_until(name, now + work::kRepairWait);
    if (step == nullptr || !channels_.may_try(name, poster.attempts())) return;
    const CallTarget target = poster.target_of(installation_, *step);
    const crdt::Instant paced = std::max(paced_until_, now);
    if (!channels_.reached(name, std::max(paced - kAlertCallEvery * (kAlertCallBurst - 1),
                                          context_.slack().next_call_at(target)))) {
      return;
    }
    if (!poster.start(target, *step, [this, name] { schedule(name); }))
      return channels_.wait_until(name, now + work::kRepairWait);
    paced_until_ = paced + kAlertCallEvery;
    channels_.cancel(name);
    channels_.wait_for_answer(name);
  }

  FeatureContext& context_;
  Roster roster_;
  Workspaces workspaces_;
  work::Queue<std::string, AlertChannel> channels_;
  alerts::FutureTimes future_times_;
  bool is_started_ = false;
  std::string installation_;  // Empty until it is known.
  crdt::Instant asks_again_at_ = crdt::Instant::min();
  crdt::Instant paced_until_ = crdt::Instant::min();
};

class AlertMessageFeature final : public SlackFeature {
 public:
  // The roster finds what is older than the cursor.
  [[nodiscard]] Manifest manifest() const override {
    return {.name = "alert_messages", .initial_rows = 0};
  }

  [[nodiscard]] SlackManifest slack_manifest() const override {
    return {.bot_scopes = {"channels:history", "channels:join", "chat:write", "groups:history"},
            .samples = {sample_of_group()},
            .needs_bot_token = true};
  }

  void start(FeatureContext& context) override {
    keeper_ = std::make_unique<ChannelKeeper>(context);
  }

  [[nodiscard]] work::Workers workers() override { return {keeper_.get()}; }

  [[nodiscard]] Backlog backlog() const override { return keeper_->backlog(); }

 private:
  std::unique_ptr<ChannelKeeper> keeper_;
};

}  // namespace

void add_features(Features& features, ListIncidents open_incidents,
                  std::shared_ptr<alerts::PageDirectory> pages) {
  features.push_back(std::make_unique<AlertMessageFeature>());
  features.push_back(make_button_feature(std::move(open_incidents), std::move(pages)));
}

}  // namespace slack::alert_messages
