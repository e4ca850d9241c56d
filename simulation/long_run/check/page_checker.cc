#include "simulation/long_run/check/page_checker.h"

#include <algorithm>

#include "crdt/base/duration.h"
#include "simulation/long_run/check/excuses.h"
#include "slack/base/json/json_reader.h"

namespace simulation::long_run {

void PageChecker::begin(const Event& event) {
  const nlohmann::json& services = slack::child(ledger_.intent.file(), "services");
  page_ = {event.who, event.with, slack::string_at(slack::child(services, event.what), "policy"),
           event.at};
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
  if (!page_) return false;
  Page& page = *page_;
  const bool names_it = message.text.contains(page.reason);
  // A text has only the title of the first of its pages.
  if (names_it || counts_others(message.text)) page.tried.insert(message.contact());
  if (!names_it || message.volume != Message::Volume::kRing || !message.offers_answer())
    return names_it;
  if (page.ended_at && message.at > *page.ended_at + 10s)
    complain(message.at, "rings although its incident is resolved");
  if (!is_undisturbed()) return true;
  if (message.at > page.began + page.round + ledger_.extremes.after_max + kTolerance)
    complain(message.at, "rings after its round");
  if (!message.text.contains(page.sender) && !counts_others(message.text))
    complain(message.at, "does not say who asks");
  if (ledger_.staff.owner_of(message.contact()) == page.sender && has_anyone_else())
    complain(message.at, "rings its sender");
  return true;
}

bool PageChecker::has_anyone_else() const {
  const Page& page = page_.value();
  const auto is_other = [&](const std::string& name) {
    return name != page.sender && !ledger_.staff.responders.at(name).contacts.front().has_cap();
  };
  return ledger_.failed_at < page.began &&
         std::ranges::any_of(rota_.present_in(page.policy), is_other);
}

// Only the people of its steps can answer it. A cap can keep its message from them.
void PageChecker::note(const Event& event) {
  const auto person = ledger_.staff.responders.find(event.who);
  if (!page_ || event.verb != Verb::kSay || event.via == "alert" ||
      person == ledger_.staff.responders.end())
    return;
  page_->may_be_answered |= std::ranges::any_of(person->second.contacts, [&](const Contact& one) {
    return page_->tried.contains(one.key()) || one.has_cap();
  });
}

bool PageChecker::is_undisturbed() const {
  const Page& page = page_.value();
  return !page.may_be_answered && !page.ended_at && ledger_.staff.policy(page.policy) != nullptr &&
         std::max({ledger_.changed_at, ledger_.impaired_until, rota_.changed_at()}) < page.began;
}

void PageChecker::look(Time now) {
  if (!page_ || !is_undisturbed()) return;
  Page& page = *page_;
  if (now < page.began + page.round + ledger_.extremes.after_max + kTolerance ||
      std::exchange(page.is_checked, true))
    return;
  const auto is_excused = [&](const Contact& one) {
    return page.tried.contains(one.key()) || ledger_.staff.owner_of(one.key()) == page.sender ||
           ledger_.may_be_capped(one, page.began);
  };
  for (const std::string& policy : {page.policy, ledger_.intent.fallback}) {
    if (policy != page.policy && rota_.spares_fallback(page.policy)) continue;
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
