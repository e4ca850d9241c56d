#include "slack/features/paging/results/loss_watch.h"

#include <algorithm>
#include <utility>

#include "slack/domain/alert/history_events.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/oncall/contact_status.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "slack/features/paging/pages/step_people.h"
#include "slack/features/paging/results/missed_notices.h"
#include "slack/runtime/work/ledger.h"

namespace slack::paging {
namespace {

// Longer than Provider::failure_grace, so that the next contact or step has had its turn.
constexpr std::chrono::seconds kPageLostAfter{40};
constexpr std::chrono::minutes kProviderFailingAfter{5};
constexpr std::size_t kLostAlertsKeptMax = 50;

Home self_home() { return Home::of_service(alerts::kSelfService); }

const std::string& subject_of_page(const Page& page) {
  return page.alerts.first.empty() ? page.id : page.alerts.first.front().id;
}

ContactStatus status_of_route(OnCallSetup& setup, const Recipient& recipient) {
  return read_contact_status(setup.peer(), recipient.user, recipient.contact)
      .value_or(ContactStatus());
}

bool has_nobody_to_page(const AssessedAlert& one) {
  const alerts::Assessment& now = one.assessment;
  return now.attention == alerts::Attention::kUnattended &&
         !(now.is_heard_of && now.kept.empty()) &&
         std::ranges::all_of(now.kept, [](const alerts::KeptPage& page) {
           return !page.progress || page.progress->tried.empty();
         });
}

std::string members_text(const alerts::Trouble& trouble) {
  return listed({trouble.members.begin(), trouble.members.end()});
}

}  // namespace

void LossWatch::Loss::add(const Loss& other) {
  seen_at = std::min(seen_at, other.seen_at);
  first = std::min(first, other.first);
  latest = std::max(latest, other.latest);
  if (subjects.size() < kLostAlertsKeptMax)
    subjects.insert(other.subjects.begin(), other.subjects.end());
  providers.insert(other.providers.begin(), other.providers.end());
  retried.insert(other.retried.begin(), other.retried.end());
}

void LossWatch::update(Losses& losses, const Home& home, Loss loss) const {
  const auto known = losses.extract(home);
  if (loss.subjects.empty()) return;
  loss.seen_at = known ? known.mapped().seen_at : context_.now().steady;
  losses.emplace(home, std::move(loss));
}

void LossWatch::note_failures(const Page& page, OnCallSetup& setup) {
  for (const auto& [route, outcome] : page.failed) {
    if (page.failure_of(route) == nullptr ||
        (!page.waiting() && outcome.at + kProviderFailingAfter < context_.cluster_time()))
      continue;
    const std::string user = route.substr(0, route.find(' '));
    for (const Contact& contact : setup.contacts(user)) {
      const FailedRoute failed{{user, contact}, context_.now().steady};
      if (failed.recipient.route() == route)
        failed_routes_.try_emplace(route, failed).first->second.is_final = outcome.final;
    }
  }
}

LossWatch::Loss LossWatch::loss_of(const Page& page, OnCallSetup& setup) {
  Loss loss{.first = page.start.at, .latest = page.start.at};
  std::set<std::string> people;
  for (const PageStep& step : page.steps) people.merge(step.responders());
  std::uint32_t delivered = 0;
  std::uint32_t failed = 0;
  for (const std::string& user : people) {
    for (const Recipient& one : waking_contacts(page, user, setup)) {
      const Provider* provider = one.contact.provider;
      const std::string route = one.route();
      const auto sent = page.sent.find(route);
      const PageOutcome* failure = page.failure_of(route);
      const bool has_rung =
          failure == nullptr || (sent != page.sent.end() && sent->second.steps == failure->steps &&
                                 status_of_route(setup, one).state == DeliveryState::kUnanswered);
      if (!has_rung) {
        failed = std::max(failed, failure->steps);
        loss.providers.insert(provider);
        if (!failure->final) loss.retried.insert(provider);
        // The provider has reported that the message which it accepted did not arrive.
        if (sent != page.sent.end() && delivered_at_[provider] == sent->second.at)
          delivered_at_.erase(provider);
      } else if (sent != page.sent.end()) {
        delivered = std::max(delivered, sent->second.steps);
        delivered_at_[provider] = std::max(delivered_at_[provider], sent->second.at);
      }
    }
  }
  return failed > delivered ? loss : Loss();
}

void LossWatch::examined(const Home& home, const std::vector<Page>& pages, OnCallSetup& setup) {
  const bool is_own = home == self_home();
  const auto has_failure = [](const Page& page) { return page.waiting() && !page.failed.empty(); };
  const bool needs_contacts = is_own || !undelivered_.empty() || !blocked_by_.empty() ||
                              std::ranges::any_of(pages, has_failure);
  Loss all;
  std::set<std::string> reached;  // By a later page, such as the fallback's.
  for (auto page = pages.rbegin(); page != pages.rend(); ++page) {
    if (page->steps.empty() || page->steps.back().at + kMessageLifetime < context_.cluster_time())
      continue;
    if (!is_own) note_failures(*page, setup);
    if (!needs_contacts || page->alerts.is_quiet) continue;
    Loss loss = loss_of(*page, setup);
    const std::string& subject = subject_of_page(*page);
    if (loss.providers.empty()) {
      if (!page->sent.empty()) reached.insert(subject);
    } else if (page->waiting() && !page->hold && !reached.contains(subject)) {
      for (const PagedAlert& alert : page->alerts.first) loss.subjects.insert(alert.id);
      loss.subjects.insert(subject);
      all.add(loss);
    }
  }
  update(undelivered_, home, std::move(all));
}

void LossWatch::surveyed(const Home& home, const std::vector<AssessedAlert>& firing) {
  if (home == self_home()) alerted_since_.reset();
  Loss all;
  for (const AssessedAlert& one : firing) {
    const alerts::Routing& routing = one.alert->routing.value();
    if (!routing.rings()) continue;
    const alerts::AlertRecord& record = one.alert->record;
    const crdt::WallTime began = std::max(start_of_firing(record), record.routed_at());
    if (is_self_alert(routing)) {
      alerted_since_ = std::min(alerted_since_.value_or(began), began);
    } else if (has_nobody_to_page(one)) {
      all.add({.latest = began, .subjects = {alerts::alert_id(record.key)}});
    }
  }
  update(unrouted_, home, std::move(all));
}

std::vector<Recipient> LossWatch::failed_contacts(const std::set<const Provider*>& failing) const {
  std::vector<Recipient> recipients;
  for (const auto& [route, failed] : failed_routes_) {
    if (failing.contains(failed.recipient.contact.provider)) recipients.push_back(failed.recipient);
  }
  return recipients;
}

// What failed on a cut-off peer says nothing about the providers once it is back.
std::set<const Provider*> LossWatch::take_earlier_failures() {
  const crdt::Instant now = context_.now().steady;
  const Isolation isolation = context_.isolation();
  const bool was_cut_off = std::exchange(is_cut_off_, isolation.is_cut_off);
  if (isolation.is_returning || (was_cut_off && !is_cut_off_)) settled_at_ = now + kPageLostAfter;
  if (now < settled_at_) blocked_by_.clear();
  return std::exchange(blocked_by_, {});
}

// Once the other pages have ended, that of the self-alert still tries the providers. If it was
// answered or has nobody to page, a notice does.
bool LossWatch::is_blocked(const Loss& of_others) {
  Loss all = of_others;
  const std::set<const Provider*> earlier = take_earlier_failures();
  const std::vector<Recipient> failed = failed_contacts(earlier);
  const auto fails = [&](const Provider* one) {
    return error_of_provider(context_, *one).has_value();
  };
  const auto own = undelivered_.find(self_home());
  if (own != undelivered_.end()) {
    all.add(own->second);
  } else if (alerted_since_ && !failed.empty() && std::ranges::all_of(earlier, fails)) {
    if (of_others.subjects.empty()) {
      for (const Recipient& one : failed)
        send_recovery_notice(context_, outboxes_, one, *alerted_since_);
    }
    all.retried.insert(earlier.begin(), earlier.end());
  } else if (all.subjects.empty() || context_.now().steady < all.seen_at + kPageLostAfter) {
    return false;
  }
  const crdt::WallTime since = std::min(all.first, alerted_since_.value_or(all.first));
  const auto works = [&](const Provider& provider) {
    const work::DestinationStatus status = work::Ledger(context_, provider.outbox_key()).status();
    const bool is_failing = status.failed_at > status.succeeded_at;
    const bool has_failed_since = own != undelivered_.end() &&
                                  own->second.providers.contains(&provider) &&
                                  delivered_at_[&provider] < own->second.latest;
    if (delivered_at_[&provider] >= since && !has_failed_since)
      return !(is_failing && all.retried.contains(&provider));
    // A refused address is tried only once a round, so a test page counts too.
    return of_others.subjects.empty() && all.providers.contains(&provider) && !is_failing &&
           !all.retried.contains(&provider) && status.succeeded_at > all.latest + kPageLostAfter;
  };
  if (std::ranges::any_of(providers(), works)) return false;
  blocked_by_ = std::move(all.retried);
  return true;
}

void LossWatch::add_failed_routes(alerts::Troubles& troubles, bool are_due) {
  OnCallSetup setup(context_);
  alerts::Trouble contacts{.code = "failing-contact",
                           .advice = "Correct or remove the contact, then send a test page."};
  std::erase_if(failed_routes_, [&](const auto& entry) {
    const auto& [recipient, seen_at, is_final] = entry.second;
    const Provider& provider = *recipient.contact.provider;
    if (!std::ranges::contains(setup.contacts(recipient.user), recipient.contact)) return true;
    if (is_final) {
      const ContactStatus status = status_of_route(setup, recipient);
      if (status.state != DeliveryState::kFailed) return true;
      contacts.members.insert(crdt::concat(setup.label(recipient.user), " by ", provider.name));
      contacts.error = status.error;
      if (are_due) contacts.due = std::min(contacts.due, seen_at + kPageLostAfter);
      return false;
    }
    const auto error = error_of_provider(context_, provider);
    if (!error) return true;
    alerts::Trouble& failing =
        alerts::add_failing_provider(troubles, provider.name, seen_at + kProviderFailingAfter);
    failing.error = *error;
    failing.advice = crdt::concat(provider.failure_advice, ". A delivered page ends this alert.");
    return false;
  });
  contacts.title = "Pages do not reach " + members_text(contacts);
  if (!contacts.members.empty()) troubles.push_back(std::move(contacts));
}

alerts::PagingHealth LossWatch::health() {
  // After a restart, an answered page may be all that shows that a provider works.
  if (!std::exchange(has_read_own_pages_, true)) {
    OnCallSetup setup(context_);
    if (const auto own = alerts::own_facts_of(context_, self_home()))
      examined(self_home(), own->pages, setup);
  }
  Loss lost;
  for (const auto& [home, loss] : undelivered_) {
    if (home != self_home()) lost.add(loss);
  }
  alerts::PagingHealth health{.is_blocked = is_blocked(lost)};
  if (!lost.subjects.empty()) {
    alerts::Trouble& trouble =
        health.troubles.emplace_back(alerts::Trouble{.code = alerts::kLostPagesCode,
                                                     .title = "Pages could not be delivered",
                                                     .due = lost.seen_at + kPageLostAfter,
                                                     .urgent_since = lost.latest,
                                                     .alerts = lost.subjects});
    for (const Provider* provider : lost.providers) {
      trouble.members.emplace(provider->name);
      trouble.error = error_of_provider(context_, *provider).value_or(trouble.error);
    }
    trouble.advice =
        "They failed by " + members_text(trouble) +
        ". See the console's Alerts page, and tell the responders in another way. "
        "Then run `muster doctor`, repair the provider or the contact, and send a test page.";
    // An answer covers no alert that is lost later.
    trouble.members.insert(lost.subjects.begin(), lost.subjects.end());
  } else if (health.is_blocked) {
    health.troubles.push_back({alerts::kLostPagesCode});
  }
  if (!failed_routes_.empty()) add_failed_routes(health.troubles, health.troubles.empty());
  if (unrouted_.empty()) return health;
  Loss unrouted;
  for (const auto& [home, loss] : unrouted_) unrouted.add(loss);
  health.troubles.push_back(
      {.code = "nobody-to-page",
       .title = "Nobody can be paged for an alert",
       .advice =
           "Answer it on the console's Alerts page. Then repair its route or its schedule, "
           "or set safeguards.fallback. If it should page nobody, add a rule with `notify: false`.",
       .members = unrouted.subjects,
       .due = unrouted.seen_at + kPageLostAfter,
       .urgent_since = unrouted.latest,
       .alerts = unrouted.subjects});
  return health;
}

}  // namespace slack::paging
