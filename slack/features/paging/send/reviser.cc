#include "slack/features/paging/send/reviser.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "slack/domain/incident/render/phrases.h"
#include "slack/features/paging/send/sent_message.h"
#include "slack/runtime/feature/documents.h"
#include "slack/runtime/feature/packed.h"

namespace slack::paging {
namespace {

// Revisions have one lane, so that they take at most one of an outbox's requests from pages.
constexpr const char* kRevisionLane = "revisions";
// For the owner of the boards: a third of its budget for updates.
constexpr std::chrono::seconds kRevisionEvery{4};
// For all other peers together. That budget leaves only five calls a minute of Slack's limit.
constexpr std::chrono::seconds kSpareRevisionEvery{15};
constexpr int kRevisionBurst = 4;
constexpr int kRevisionAttempts = 8;
constexpr std::chrono::hours kRevisionLifetime{1};  // Bounds the backlog after a storm.
// A service keeps many ended pages, and each is looked at whenever one changes.
constexpr std::chrono::minutes kRevisedWithin{15};
constexpr std::chrono::minutes kNewChannelAwaited{2};
constexpr std::size_t kShownRevisionsMax = 1000;

// Returns nothing while the page waits in its place, or would go on if its incident were reopened.
std::optional<crdt::WallTime> last_ending_of(const Page& page) {
  std::optional<crdt::WallTime> time = page.stopped_at;
  if (!time && page.has_moved) time = page.start.at;
  if (page.other_answer) time = std::max(time, std::optional(page.other_answer->at));
  if (!page.acknowledgements.empty())
    time = std::max(time, std::optional(page.acknowledgements.back().at));
  return time;
}

std::string ending_by(FeatureContext& context, const Answer& answer) {
  const std::string by = mention(answer.by);
  switch (answer.kind) {
    case Answer::Kind::kAcknowledge:
      return "✅ Acknowledged by " + by + '.';
    case Answer::Kind::kSnooze:
      return "💤 Snoozed by " + by + " for " + duration_text(answer.duration) + '.';
    case Answer::Kind::kCancel:
      return "Canceled by " + by + '.';
    case Answer::Kind::kUnacknowledge:
      return by + " took the answer back, so paging begins again.";
    default:
      return "Passed on to " +
             (answer.target.empty() ? "the next step" : EntryNames(context).target(answer.target)) +
             " by " + by + '.';
  }
}

}  // namespace

class Reviser::Revision final : public work::Message {
 public:
  Revision(Reviser& reviser, Recipient recipient, SentMessage sent)
      : reviser_(reviser),
        context_(reviser.context_),
        recipient_(std::move(recipient)),
        sent_(std::move(sent)),
        made_at_(context_.now().steady) {}

  work::Attempt send(crdt::Instant, OnAnswer on_answer) override {
    using Kind = work::Attempt::Kind;
    const crdt::Instant now = context_.now().steady;
    const work::Attempt later{.kind = Kind::kPostpone, .until = now + kRevisionEvery};
    if (attempts_ == kRevisionAttempts || made_at_ + kRevisionLifetime < now)
      return {Kind::kWithhold};
    const Pace pace = own_pace();
    if (reviser_.paced_until_ > now + pace.every * (pace.burst - 1) ||
        !can_send(context_, recipient_.contact) || reviser_.watch_.config() == nullptr) {
      return later;
    }
    lacks_channel_ = false;
    const MessageContent content = compose();
    if (content.pages.empty()) return {Kind::kWithhold};
    if (lacks_channel_ && now < made_at_ + kNewChannelAwaited) return later;
    const std::string channel = content.channel().channel;
    const std::string shown = pack(content.endings) + channel;
    const auto last = reviser_.shown_.find(sent_.id);
    if ((content.endings.empty() && (sent_.has_channel || channel.empty())) ||
        (last != reviser_.shown_.end() && last->second == shown)) {
      return {Kind::kWithhold};
    }
    // A failure must not make the outbox hold back pages, and a refusal is not repeated.
    const auto on_result = [&shown_by_id = reviser_.shown_, id = sent_.id, shown,
                            on_answer = std::move(on_answer)](const SendResult& result) {
      if (!result.error.empty() && !result.permanent)
        return on_answer({work::AttemptResult::Kind::kRefused, result.error});
      if (shown_by_id.size() >= kShownRevisionsMax) shown_by_id.clear();
      shown_by_id[id] = shown;
      on_answer({});
    };
    if (!retransmit(context_, sent_.id, recipient_, content, on_result)) return later;
    ++attempts_;
    reviser_.paced_until_ = std::max(reviser_.paced_until_, now) + pace.every;
    return {};
  }

  [[nodiscard]] std::string describe() const override {
    return "the revision of a page for " + recipient_.user;
  }

 private:
  struct Pace {
    std::chrono::seconds every;
    int burst;
  };

  // Each peer has its own rate limiter, and only that of the boards' owner sees their updates. In a
  // storm, the other peers postpone most revisions, and that owner takes them over.
  [[nodiscard]] Pace own_pace() const {
    const auto installation = unpack<std::string>(sent_.id);  // A message's id begins with it.
    const int others = static_cast<int>(context_.cluster().peers) - 1;
    if (others == 0 || context_.owns(documents::kBoard.key(installation)))
      return {kRevisionEvery, kRevisionBurst};
    const bool is_first = context_.owner_rank(kPagingOwnerKey).index == 0;
    return {kSpareRevisionEvery * others, is_first ? kRevisionBurst : 1};
  }

  // Has no pages if this peer lacks one of them.
  MessageContent compose() {
    MessageContent content;
    bool waits = false;
    for (const NamedPage& named : sent_.pages) {
      auto found = reviser_.store_.find(named.ref());
      if (!found || !found->page) return {};
      reviser_.watch_.describe(*found);
      const std::string ending = ending_of(*found);
      waits |= ending.empty();
      if (!std::ranges::contains(content.endings, ending)) content.endings.push_back(ending);
      content.pages.push_back(*std::move(found));
    }
    if (!waits) return content;
    content.endings.clear();
    for (const NamedPage& named : sent_.unanswered) {
      auto found = reviser_.store_.find(named.ref());
      if (found && found->waiting() && reviser_.watch_.describe(*found) && !found->alerts.empty())
        content.unanswered.push_back(*std::move(found));
    }
    return content;
  }

  // Returns "" if the buttons are still of use. That includes an alert that has gone on to another
  // page, for which an acknowledgement of this one counts.
  std::string ending_of(FoundPage& found) {
    if (!found.page || !last_ending_of(*found.page)) return "";
    const Page& page = *found.page;
    if (const auto answer = page.latest_answer()) return ending_by(context_, *answer);
    if (!page.has_alerts) return "This page has ended.";
    const alerts::Moment moment = reviser_.watch_.moment();
    std::string ending;
    for (const PagedAlert& alert : page.alerts.first) {
      const auto record = alerts::view_record(context_, alerts::record_key(alert.id));
      if (!record) return "";
      if (!record->details) continue;
      const alerts::Assessment now = moment.assess(*record);
      if (now.state != alerts::AlertState::kFiring) continue;
      const Home& home = moment.incident(record->current().incident).id;
      if (home != found.incident && !home.is_service()) follow_to(home.as_incident(), found);
      std::optional<Answer> answer = now.answer;
      const alerts::RecordedAnswer* latest = record->latest_answer();
      if (!answer && latest != nullptr && !latest->policy && latest->given.at >= page.start.at)
        answer = latest->given;
      // The page's end can arrive before the answer in the alert's record.
      const bool is_latest = !record->pages.empty() && record->pages.back().page == page.id;
      if (!answer && is_latest && !page.acknowledgements.empty())
        answer = {.at = page.acknowledgements.front().at, .by = page.acknowledgements.front().by};
      if (!answer) return "";
      ending = ending_by(context_, *answer);
    }
    if (!ending.empty()) return ending;
    if (page.alerts.count > page.alerts.first.size()) return "This page has ended.";
    return page.alerts.count > 1 ? "✅ The alerts have ended." : "✅ The alert has ended.";
  }

  // The page's own document does not change when that incident gets its channel.
  void follow_to(const ChannelId& incident, FoundPage& found) {
    const auto document = context_.copy_of(incident.incident_key());
    if (document) found.channel = read_incident(*document, incident).channel;
    lacks_channel_ |= !found.channel;
  }

  Reviser& reviser_;
  FeatureContext& context_;
  Recipient recipient_;
  SentMessage sent_;
  crdt::Instant made_at_;
  bool lacks_channel_ = false;
  int attempts_ = 0;
};

void Reviser::queue(Outboxes& outboxes, const Home& incident, const Page& page) {
  const std::optional<crdt::WallTime> ended = last_ending_of(page);
  if (!ended && !incident.is_placeholder()) return;
  for (const auto& [route, outcome] : page.sent) {
    const crdt::WallTime time = std::max(outcome.at, ended.value_or(outcome.at));
    if (outcome.external_id.empty() ||
        time + (ended && !page.waiting() ? kRevisedWithin : kMessageLifetime) <
            context_.cluster_time()) {
      continue;
    }
    const Provider* provider = find_provider(provider_name_in(route));
    if (provider == nullptr || provider->revise == nullptr || !can_send(context_, *provider))
      continue;
    auto sent = unpack<SentMessage>(outcome.external_id);
    bool gains_channel = false;
    if (incident.is_placeholder() && !sent.has_channel) {
      const auto document = context_.document(incident.pages_key());
      gains_channel = document && read_incident(**document, incident.as_incident()).channel;
    }
    if (!ended && !gains_channel) continue;
    const crdt::RequestId id =
        crdt::request_id_of({"revision", sent.id, page.id, pack(ended), pack(gains_channel)});
    Recipient recipient{route.substr(0, route.find(' ')), {provider}};
    outboxes.add(*provider, kRevisionLane, time, id,
                 std::make_unique<Revision>(*this, std::move(recipient), std::move(sent)));
  }
}

}  // namespace slack::paging
