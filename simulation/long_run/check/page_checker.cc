#include "simulation/long_run/check/page_checker.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "simulation/long_run/check/excuses.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {

void PageChecker::begin(const Event& event) {
  const nlohmann::json& services = slack::child(ledger_.intent.file(), "services");
  page_ = {event.with, slack::string_at(slack::child(services, event.what), "policy"), event.at};
  for (const std::string& name : std::set{page_->policy, ledger_.intent.fallback}) {
    if (const Policy* policy = ledger_.staff.policy(name)) page_->round += policy->total();
  }
}

void PageChecker::end(Time now) {
  if (page_) page_->ended_at = now;
}

void PageChecker::forget() {
  if (!page_) return;
  page_->may_be_answered = true;
  page_->ended_at.reset();
}

bool PageChecker::note(const Message& message) {
  used_at_[message.contact()] = message.at;
  if (!page_) return false;
  Page& page = *page_;
  const bool names_it = message.text.contains(page.reason);
  // A text has only the title of the first of its pages.
  if (names_it || counts_others(message.text)) {
    page.tried.insert(message.contact());
    page.tried_at = message.at;
  }
  if (!names_it || message.volume != Message::Volume::kRing) return names_it;
  if (page.ended_at && message.at > *page.ended_at + 10s)
    complain(message.at, "rings although its incident is resolved");
  const Duration longest = 2 * page.round + ledger_.intent.repeat_after.value_or(0s) +
                           ledger_.extremes.after_max + kTolerance;
  if (is_undisturbed() && message.at > page.began + longest)
    complain(message.at, "rings after its second round");
  return true;
}

// Some commands answer all of a person's pages, and a link answers all pages of its message.
void PageChecker::note(const Event& event) {
  if (!page_ || event.verb != Verb::kSay || event.via == "alert") return;
  const auto person = ledger_.staff.responders.find(event.who);
  const auto was_tried = [&](const Contact& one) { return page_->tried.contains(one.key()); };
  page_->may_be_answered |=
      person != ledger_.staff.responders.end() &&
      (event.via != "link" || std::ranges::any_of(person->second.contacts, was_tried));
}

bool PageChecker::is_undisturbed() const {
  const Page& page = page_.value();
  return !page.may_be_answered && !page.ended_at && ledger_.staff.policy(page.policy) != nullptr &&
         std::max({ledger_.changed_at, ledger_.impaired_until, rota_.changed_at()}) < page.began;
}

void PageChecker::look(Time now) {
  if (!page_ || !is_undisturbed()) return;
  Page& page = *page_;
  const Time due = page.began + page.round + ledger_.extremes.after_max + kTolerance;
  if (page.rounds_checked == 0 && now >= due) {
    page.rounds_checked = 1;
    check_first_round(now);
  }
  const std::optional<Duration>& pause = ledger_.intent.repeat_after;
  if (page.rounds_checked != 1 || !pause || now < due + *pause + kCapPeriod) return;
  page.rounds_checked = 2;
  if (!page.tried.empty() && page.tried_at < page.began + *pause)
    complain(now, "has had no second round");
}

void PageChecker::check_first_round(Time now) {
  const Page& page = page_.value();
  const auto is_excused = [&](const Contact& one) {
    const auto used = used_at_.find(one.key());
    return page.tried.contains(one.key()) ||
           (one.has_cap() && used != used_at_.end() && page.began < used->second + kCapPeriod);
  };
  for (const std::string& policy : {page.policy, ledger_.intent.fallback}) {
    for (const Duty& duty : rota_.duties(policy, true)) {
      if (std::ranges::none_of(duty.contacts, is_excused))
        complain(now, "has not reached " + duty.name + " with its reason");
    }
  }
}

void PageChecker::complain(Time now, const std::string& what) {
  const Page& page = page_.value();
  verdict_.add({Promise::kPersonsPageEscalates, now, "",
                crdt::concat("The page ", page.reason, ", from ",
                             crdt::duration_text(now - page.began), " ago, ", what, ".")});
}

}  // namespace simulation::long_run
