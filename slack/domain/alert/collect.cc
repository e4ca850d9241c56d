#include "slack/domain/alert/collect.h"

#include <algorithm>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/domain/alert/decide/attention.h"
#include "slack/domain/alert/decide/hold.h"

namespace slack::alerts {
namespace {

class Collector {
 public:
  Collector(AlertRecord& record, const IncidentLookup& incidents)
      : record_(record), incidents_(incidents), home_(incidents(record.current().incident)) {}

  Collected run(const AlertConfig& config, crdt::WallTime now) {
    follow_renames(config.renames.present_target);
    review_closure();
    for (PageEntry& entry : record_.pages) add_page(entry);
    if (crdt::injected(crdt::Bug::kAnswerCoversLaterAlerts) && !record_.pages.empty()) {
      for (const Page& page : home_.pages) add_answers(record_.pages.back(), page);
    }
    date_acknowledgements(now);
    add_closure(config);
    return std::move(collected_);
  }

 private:
  void follow_renames(const oncall::NameMap& present) {
    if (present.changed.empty()) return;
    for (PageEntry& entry : record_.pages) entry.policy = present(entry.policy);
    for (RecordedAnswer& answer : record_.answers) {
      if (answer.policy) answer.policy = present(*answer.policy);
      if (!answer.policies) continue;
      for (std::string& policy : *answer.policies) policy = present(policy);
    }
  }

  void add_page(PageEntry& entry) {
    const IncidentFacts& incident = incidents_(entry.incident);
    entry.is_elsewhere = incident.id != home_.id;
    entry.live.reset();
    const auto fragment = std::ranges::find(incident.fragments, entry.page, &Page::id);
    if (fragment != incident.fragments.end()) add_answers(entry, *fragment);
    const Page* page = incident.find_page(entry.page);
    if (page == nullptr) return;
    add_answers(entry, *page);
    std::shared_ptr<const Progress>& progress = incident.progresses[page];
    if (!progress) progress = std::make_shared<const Progress>(progress_of(*page));
    entry.live = progress;
    // A running page is never removed, so its steps need no write to each of its alerts.
    if (progress->is_running() || !record_.is_this_firing(entry.version)) return;
    if (entry.outcome && (!entry.outcome->reached.empty() || progress->reached.empty())) return;
    entry.outcome = *progress;
    collected_.pages.insert(entry.page);
  }

  void add_answers(const PageEntry& entry, const Page& page) {
    std::vector<Answer> answers;
    if (page.other_answer) answers.push_back(*page.other_answer);
    for (const Acknowledgement& one : page.acknowledgements) {
      if (!one.is_indirect) answers.push_back({.at = one.at, .by = one.by});
    }
    for (const Answer& given : answers) {
      RecordedAnswer answer{.version = entry.version,
                            .number = entry.number,
                            .given = given,
                            .policy = entry.policy,
                            .target = page.start.target};
      // Whatever the clocks say, it came after the answer that its page follows.
      answer.given.at = std::max(given.at, entry.follows + std::chrono::microseconds(1));
      if (page.policy) answer.timeout = page.policy->ack_timeout;
      for (const auto& [actor, at] : page.renewals)
        answer.renewed_at = std::max(answer.renewed_at, at);
      add_answer(std::move(answer));
    }
  }

  void add_answer(RecordedAnswer answer) {
    std::string path = answer.path();
    if (alerts::add_answer(record_.answers, std::move(answer)))
      collected_.answers.insert(std::move(path));
  }

  // Converts those that a release up to 0.4.0 has stored. They had no end, so they count from the
  // upgrade.
  void date_acknowledgements(crdt::WallTime now) {
    if (record_.pattern().is_from_start) return;
    for (RecordedAnswer answer : std::vector(record_.answers)) {
      if (!answer.acknowledges() || answer.renewed_at != crdt::WallTime()) continue;
      answer.renewed_at = now;
      add_answer(std::move(answer));
    }
  }

  void review_closure() {
    if (!record_.closure || record_.closure->version.reported <= record_.end.at) return;
    Closure& stored = *record_.closure;
    const IncidentFacts& incident = incidents_(stored.incident);
    const bool lags = !incident.is_readable || (incident.id.name() == stored.incident &&
                                                !incident.version.covers(stored.dot));
    is_closure_ahead_ = lags && incident.id == home_.id;
    if (lags) return;
    bool holds = false;
    if (incident.closure && incident.closure->at == stored.at) {
      stored.by = incident.closure->by;
      holds = stored.is_reported_again || (incident.id == home_.id && home_.has_closed(record_));
    }
    collected_.closure |= std::exchange(stored.is_void, !holds) == holds;
  }

  // Without a confirmation, a closure answers no policy. With one, whoever resolves a storm's
  // summary speaks for the policies that have paged them.
  [[nodiscard]] bool awaits_answer(const IncidentClosure& closure,
                                   const AlertConfig& config) const {
    if (!record_.details) return false;
    const Routing routing = routing_of(record_, config);
    const auto awaits = [&](const std::string& policy) {
      const RecordedAnswer* answer =
          standing_of(record_, routing, config.settings, policy).deciding;
      for (const PageEntry& entry : record_.pages) {
        if (entry.policy != policy || !record_.is_this_firing(entry.version) ||
            !covers_severity(entry.version, routing, config.settings))
          continue;
        if (closure.is_confirmed && entry.progress() != nullptr &&
            has_tried(entry.progress()->tried, closure.by))
          return false;
      }
      return answer == nullptr || !(answer->acknowledges() || answer->given.mutes());
    };
    return routing.rings() &&
           (routing.policies.empty() ? awaits("") : std::ranges::any_of(routing.policies, awaits));
  }

  void add_closure(const AlertConfig& config) {
    if (is_closure_ahead_ || record_.has_ended(record_.current()) || !home_.has_closed(record_))
      return;
    const Closure* overruled = record_.overruled_closure();
    if (record_.state() == AlertState::kClosed ||
        (overruled != nullptr && incidents_(overruled->incident).id == home_.id))
      return;
    if (home_.spares_unanswered() && awaits_answer(home_.closure.value(), config)) return;
    record_.closure = closure_by(home_, record_.current(), record_.reported());
    collected_.closure = true;
  }

  AlertRecord& record_;
  const IncidentLookup& incidents_;
  const IncidentFacts& home_;
  bool is_closure_ahead_ = false;  // Of this peer's copy of the incident.
  Collected collected_;
};

}  // namespace

Collected collect(AlertRecord& record, const IncidentLookup& incidents, const AlertConfig& config,
                  crdt::WallTime now) {
  return record.firing() ? Collector(record, incidents).run(config, now) : Collected();
}

bool store_collected(FeatureContext& context, const std::string& key,
                     const IncidentLookup& incidents, const AlertConfig& config) {
  auto record = load_record(context, key);
  if (!record) return false;
  const Collected collected = collect(*record, incidents, config, context.cluster_time());
  return collected.empty() || context.update(key, context.cluster_time(), [&](crdt::Edit& edit) {
    for (const RecordedAnswer& answer : record->answers) {
      if (collected.answers.contains(answer.path())) write_answer(edit, answer);
    }
    for (const PageEntry& entry : record->pages) {
      if (collected.pages.contains(entry.page)) write_page_entry(edit, {}, entry);
    }
    if (collected.closure) write_closure(edit, record->closure.value());
  });
}

Closure closure_by(const IncidentFacts& incident, const Listing& listing, crdt::WallTime reported) {
  const IncidentClosure& closed = incident.closure.value();
  return {.version = {reported, listing.sent_start, listing.severity},
          .incident = incident.id.name(),
          .at = closed.at,
          .by = closed.by,
          .listing = listing.name(),
          .dot = closed.dot};
}

bool is_unlisted(const AlertRecord& record, const IncidentLookup& incidents) {
  return record.state() == AlertState::kFiring &&
         (record.has_ended(record.current()) || incidents(record.current().incident).closure);
}

}  // namespace slack::alerts
