#include "slack/workspace/alert_messages/plan.h"

#include <algorithm>
#include <deque>
#include <map>
#include <utility>

#include "crdt/base/hash64.h"
#include "slack/domain/alert/model/headline.h"

namespace slack::alert_messages {
namespace {

using StepKind = MessageStep::Kind;

constexpr std::chrono::hours kAbandonedAfter{24};

crdt::WallTime beginning_of(const AssessedAlerts& firing) {
  crdt::WallTime began = crdt::WallTime::max();
  for (const AssessedAlert& one : firing)
    began = std::min(began, one.alert->record.current().first_report());
  return began;
}

class Planner {
 public:
  Planner(FeatureContext& context, const alerts::Moment& moment)
      : context_(context), moment_(moment), now_(moment.around().now) {}

  ChannelPlan run(const Roster::Alerts& alerts, const std::vector<PostedMessage>& ledger) {
    for (const auto& [key, alert] : alerts) add_alert(alert);
    for (const PostedMessage& message : ledger) add_message(message);
    plan_new_topics();
    for (const auto& [topic, message] : messages_) {
      if (!message->ts.empty()) plan_update(*message);
    }
    return std::move(plan_);
  }

 private:
  void changes_at(crdt::WallTime time) {
    plan_.changes_at = std::min(plan_.changes_at.value_or(time), time);
  }

  void add_alert(const PublicAlert& alert) {
    const alerts::AlertRecord& record = alert.record;
    AssessedAlert one{&alert, moment_.assess(record, alert.routing)};
    plan_.homes.insert(moment_.incident(record.current().incident).id);
    if (one.assessment.changes_at) changes_at(*one.assessment.changes_at);
    if (one.assessment.state == alerts::AlertState::kFiring) {
      firing_[alert.topic].push_back(std::move(one));
    } else if (record.reported() + kAbandonedAfter < now_) {
      plan_.abandoned.push_back(record.key);
    }
  }

  // Each side of a partition can post for a topic. The oldest message stays.
  void add_message(const PostedMessage& message) {
    if (message.has_ended() && message.call.empty()) {
      if (message.ended + kReusedWithin <= now_) return plan_.expired.push_back(message.id);
      changes_at(message.ended + kReusedWithin);
    }
    const bool is_first = messages_.emplace(message.topic, &message).second;
    if (message.ts.empty()) {
      plan_.steps.push_back({StepKind::kLookUp, message});
    } else if (!is_first) {
      plan_.steps.push_back({StepKind::kDelete, message});
    }
  }

  // Returns how many more messages the channel may get now.
  [[nodiscard]] std::size_t room() const {
    std::size_t recent = 0;
    for (const auto& [topic, message] : messages_)
      recent += topic != kSummaryTopic && message->posted + kPostPeriod > now_ ? 1 : 0;
    return std::min(kPostsPerPeriod - std::min(recent, kPostsPerPeriod),
                    kLiveMessagesMax - std::min(messages_.size(), kLiveMessagesMax));
  }

  // Those that still need an answer come first, so that the buttons reach all of a large group.
  void order(AssessedAlerts& firing) const {
    std::ranges::sort(firing, {}, [&](const AssessedAlert& one) {
      return std::tuple(one.assessment.attention < alerts::Attention::kEscalating, rank_of(one),
                        std::string_view(one.alert->record.key));
    });
  }

  [[nodiscard]] std::size_t rank_of(const AssessedAlert& one) const {
    return moment_.around().config.settings.severity_position(one.alert->routing.severity);
  }

  // What the summary has taken stays there, so that a storm does not drip into the channel.
  void plan_new_topics() {
    const std::string summary_topic(kSummaryTopic);
    const auto found = messages_.find(summary_topic);
    const PostedMessage* summary = found == messages_.end() ? nullptr : found->second;
    if (summary != nullptr) covers_until_ = summary->covers_until;
    std::vector<std::tuple<std::size_t, crdt::WallTime, std::string>> waiting;
    AssessedAlerts rest;
    for (auto& [topic, firing] : firing_) {
      order(firing);
      if (messages_.contains(topic)) continue;
      const crdt::WallTime began = beginning_of(firing);
      if (began > covers_until_) waiting.emplace_back(rank_of(firing.front()), began, topic);
      if (began <= covers_until_) rest.insert(rest.end(), firing.begin(), firing.end());
    }
    std::ranges::sort(waiting);
    const std::size_t posts = room();
    if (posts > 0 && waiting.size() > posts) waiting.resize(posts);
    for (const auto& [rank, began, topic] : waiting) {
      if (posts > 0) {
        plan_post(topic);
        continue;
      }
      rest.insert(rest.end(), firing_.at(topic).begin(), firing_.at(topic).end());
      covers_until_ = std::max(covers_until_, began);
    }
    if (rest.empty()) return;
    order(rest);
    firing_[summary_topic] = std::move(rest);
    if (summary == nullptr) return plan_post(summary_topic);
    // Nobody would see a new storm in the summary of an old one.
    if (!summary->ts.empty() && summary->covers_until + kReusedWithin < covers_until_) {
      plan_.steps.push_back({StepKind::kDelete, *summary});
      messages_.erase(summary_topic);
    }
  }

  // Returns the firing alerts of other messages that have the name and service of one of these.
  [[nodiscard]] AssessedAlerts namesakes_of(const std::string& topic,
                                            const AssessedAlerts& members) const {
    if (topic == kSummaryTopic) return {};
    const auto name_of_alert = [](const AssessedAlert& one) {
      return std::pair<std::string_view, std::string_view>(one.alert->caption.name,
                                                           one.alert->routing.service);
    };
    std::set<std::pair<std::string_view, std::string_view>> names;
    for (const AssessedAlert& one : members) names.insert(name_of_alert(one));
    AssessedAlerts found;
    for (const auto& [other, firing] : firing_) {
      if (other == topic || other == kSummaryTopic) continue;
      for (const AssessedAlert& one : firing) {
        if (found.size() < alerts::kNamesakesMax && names.contains(name_of_alert(one)))
          found.push_back({one.alert, {}});
      }
    }
    return found;
  }

  void plan_post(const std::string& topic) {
    plan_firing({StepKind::kPost, {.topic = topic, .posted = now_}}, firing_.at(topic));
  }

  void plan_update(const PostedMessage& message) {
    const auto firing = firing_.find(message.topic);
    if (firing != firing_.end()) return plan_firing({StepKind::kUpdate, message}, firing->second);
    if (message.has_ended() && !message.shown.empty()) return;
    std::deque<PublicAlert> loaded;
    AssessedAlerts members;
    for (const std::string& id : message.members) {
      auto record = alerts::load_record(context_, alerts::record_key(id));
      if (!record) return;
      auto alert = public_alert_of(*std::move(record), moment_.around().config);
      if (!alert) continue;
      const PublicAlert& kept = loaded.emplace_back(*std::move(alert));
      members.push_back({&kept, moment_.assess(kept.record)});
    }
    // They have become private, or their text has been removed.
    if (members.empty()) return plan_.steps.push_back({StepKind::kDelete, message});
    MessageStep step{StepKind::kUpdate, message, message,
                     draw_ended(context_, moment_, message.topic, members,
                                namesakes_of(message.topic, members))};
    step.after.ended = now_;
    add_step(std::move(step));
  }

  void plan_firing(MessageStep step, const AssessedAlerts& firing) {
    PostedMessage& after = step.after = step.before;
    after.ended = {};
    if (after.topic == kSummaryTopic) after.covers_until = covers_until_;
    after.members.clear();
    std::set<std::string> all;
    const auto add = [&](const std::string& id) {
      if (all.insert(id).second && after.members.size() < kMembersMax) after.members.push_back(id);
    };
    for (const AssessedAlert& one : firing) add(alerts::alert_id(one.alert->record.key));
    for (const std::string& id : step.before.members) add(id);
    // Of a larger group, the ledger does not know how many have ended.
    const std::size_t total = std::max(firing.size(), after.members.size());
    step.text = draw_firing(context_, moment_, after.topic, firing, total,
                            namesakes_of(after.topic, firing));
    add_step(std::move(step));
  }

  void add_step(MessageStep step) {
    step.after.shown = crdt::big_endian(crdt::hash64(step.text.blocks));
    if (step.after.shown != step.before.shown ||
        step.after.covers_until != step.before.covers_until)
      plan_.steps.push_back(std::move(step));
  }

  FeatureContext& context_;
  const alerts::Moment& moment_;
  crdt::WallTime now_;
  std::map<std::string, AssessedAlerts> firing_;          // By topic.
  std::map<std::string, const PostedMessage*> messages_;  // By topic.
  crdt::WallTime covers_until_;                           // Of the summary, as it should be.
  ChannelPlan plan_;
};

}  // namespace

ChannelPlan plan_channel(FeatureContext& context, const alerts::Moment& moment,
                         const Roster::Alerts& alerts, const std::vector<PostedMessage>& ledger) {
  return Planner(context, moment).run(alerts, ledger);
}

}  // namespace slack::alert_messages
