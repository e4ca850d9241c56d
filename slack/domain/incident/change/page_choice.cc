#include "slack/domain/incident/change/page_choice.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "crdt/base/injected_bugs.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/grammar/message.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/firing_alerts.h"

namespace slack::incident {
namespace {

constexpr std::size_t kListedTargetsMax = 10;
constexpr std::size_t kPageLabelCharsMax = 75;  // Slack's limit for a button.

template <class Test>
PageList pages_where(const PageList& pages, const Test& test) {
  PageList found;
  std::ranges::copy_if(pages, std::back_inserter(found),
                       [&](const Page* page) { return test(*page); });
  return found;
}

// Leaves the list as it is, and returns false, if no page passes.
template <class Test>
bool narrow_pages(PageList& pages, const Test& test) {
  PageList found = pages_where(pages, test);
  if (found.empty()) return false;
  pages = std::move(found);
  return true;
}

class PageChooser {
 public:
  PageChooser(const Draft& draft, const std::vector<Page>& pages, const Command& command)
      : draft_(draft),
        situation_(draft.situation()),
        command_(command),
        kind_(answer_kind_of(command)),
        name_(page_named_in(command)) {
    for (const Page& page : pages) {
      if (page.start.at <= situation_.seen_until) known_.push_back(&page);
    }
  }

  // Leaves the refusal out. `choice.pages` is then empty, and rivals() is not.
  PageChoice choose() {
    const auto* snooze = std::get_if<Snooze>(&command_);
    if (snooze != nullptr && snooze->subject == Snooze::Subject::kReminders)
      return {.is_certain = true};
    // Whoever has paged someone by mistake means that page.
    if (kind_ == Answer::Kind::kCancel) {
      const PageList sent = pages_where(
          known_, [&](const Page& page) { return page.start.by == actor() && is_named(page); });
      PageList running = applicable(sent);
      if (!running.empty() || std::get<SteerPage>(command_).is_for_own)
        return {std::move(running), sent, true};
    }
    const auto is_own_page = [&](const Page& page) { return is_own(page); };
    const PageList own = pages_where(known_, is_own_page);
    // Whoever wants fewer reminders must not silence a page that is meant to wake someone else.
    const bool is_only_own = snooze != nullptr && snooze->subject == Snooze::Subject::kUnnamed;
    PageChoice choice{.is_certain = !name_.empty() || (!own.empty() && is_open())};
    choice.scope = is_only_own ? own : pages_where(known_, [&](const Page& page) {
      return name_.empty() ? is_in_reach(page, own) : is_named(page);
    });
    // A policy comes before a service of the same name.
    narrow_pages(choice.scope, [&](const Page& page) {
      return !name_.empty() && !PersonId(name_).is_person() && policy_or_target_of(page) == name_;
    });
    choice.pages = applicable(choice.scope);
    if (!choice.pages.empty() && !narrow_pages(choice.pages, is_own_page))
      choice.pages = for_others(std::move(choice.pages));
    return choice;
  }

  // The pages of others that the command could have meant.
  [[nodiscard]] const PageList& rivals() const { return rivals_; }

 private:
  [[nodiscard]] const std::string& actor() const { return draft_.actor(); }
  [[nodiscard]] bool is_person() const { return PersonId(actor()).is_person(); }
  [[nodiscard]] bool is_open() const { return draft_.value({FieldKind::kPhase}) != kResolved; }
  [[nodiscard]] bool is_storm() const { return is_storm_summary(draft_.document()); }
  [[nodiscard]] bool is_named(const Page& page) const {
    return name_.empty() || is_page_for(situation_, page, name_);
  }

  // In a storm, the people of the later steps can help before they are woken.
  [[nodiscard]] bool is_own(const Page& page) const {
    if (!is_person()) return false;
    const std::optional<Answer>& other = page.other_answer;
    return has_gone_to(page, actor()) ||
           std::ranges::contains(page.acknowledgements, actor(), &Acknowledgement::by) ||
           (other && other->kind == Answer::Kind::kSnooze && other->by == actor()) ||
           (is_storm() && page.has_alerts && !page.alerts.has_hidden && page.waiting() &&
            situation_.would_page(page.start.target, actor())) ||
           crdt::injected(crdt::Bug::kCommandAnswersOthersPages);
  }

  // Someone who has been paged stays within their own policies, so that a second `ack` does not
  // silence another team.
  [[nodiscard]] bool is_in_reach(const Page& page, const PageList& own) const {
    return own.empty() || (kind_ == Answer::Kind::kCancel && !page.has_alerts) ||
           std::ranges::any_of(own, [&](const Page* one) {
             return page.has_alerts
                        ? one->has_alerts && policy_or_target_of(*one) == policy_or_target_of(page)
                        : one->start.request == page.start.request;
           });
  }

  // With nothing to stop, a person's `ack` takes over the alerts that someone else holds.
  [[nodiscard]] PageList applicable(const PageList& scope) const {
    const bool is_firing = read_firing_alerts(draft_.document()).count > 0;
    PageList found = pages_to_answer(
        pages_where(scope, [&](const Page& page) { return page.has_alerts || is_open(); }),
        command_, situation_.now.cluster_time, [&](const Page&) { return is_firing; });
    if (!found.empty() || kind_ != Answer::Kind::kAcknowledge || !is_person() || !is_open() ||
        !is_firing)
      return found;
    return pages_where(scope, [&](const Page& page) {
      const std::string holder = acknowledger_of(page);
      return page.has_alerts && !holder.empty() && holder != actor();
    });
  }

  // A call for help is answered only by those who are asked. A storm mixes unrelated teams, so
  // there a person must name the page.
  [[nodiscard]] bool may_answer_for_others(const Page& page) const {
    if (page.has_alerts)
      return !is_person() || (!page.alerts.has_hidden && (!name_.empty() || !is_storm()));
    if (kind_ != Answer::Kind::kAcknowledge && kind_ != Answer::Kind::kSnooze) return true;
    return page.start.by != actor() && situation_.would_page(page.start.target, actor());
  }

  PageList for_others(PageList pages) {
    narrow_pages(pages, is_ringing);
    PageList rivals = pages;
    if (name_.empty())
      std::ranges::copy(pages_where(known_, is_ringing), std::back_inserter(rivals));
    if (targets_of(rivals).size() > 1 && !crdt::injected(crdt::Bug::kAnswerGuessesPolicy))
      pages.clear();
    pages = pages_where(pages, [&](const Page& page) { return may_answer_for_others(page); });
    if (pages.empty()) rivals_ = std::move(rivals);
    return pages;
  }

  const Draft& draft_;
  const Situation& situation_;
  const Command& command_;
  Answer::Kind kind_;
  std::string name_;
  PageList known_;  // Those that had begun when the command was given.
  PageList rivals_;
};

Question refusal_for_others(const Draft& draft, const std::vector<Page>& pages,
                            const Command& command, const PageList& rivals) {
  const EntryNames& entries = draft.situation().entries;
  if (auto offers = offers_for_pages(draft, pages, command, rivals); !offers.empty())
    return ask_which_page(entries, targets_of(rivals), std::move(offers));
  Question question{"Only the people whom it pages can answer the page for " +
                        target_list(entries, targets_of(rivals)) + '.',
                    offers_for_pages(draft, pages, SteerPage{SteerPage::Kind::kCancel}, rivals)};
  if (!question.offers.empty()) question.message += " If it is not needed, use `cancel page`.";
  return question;
}

}  // namespace

bool is_ringing(const Page& page) {
  if (!page.has_alerts) return page.escalating();
  return page.waiting() && !page.hold && !page.has_moved && !page.alerts.is_quiet;
}

const std::string& policy_or_target_of(const Page& page) {
  return page.start.requested.empty() ? page.start.target : page.start.requested;
}

bool has_gone_to(const Page& page, const std::string& person) {
  return page.start.target == person || std::ranges::any_of(page.steps, [&](const PageStep& step) {
           return has_name(step.people, person);
         });
}

bool is_page_for(const Situation& situation, const Page& page, const std::string& name) {
  if (name.starts_with('@')) return has_gone_to(page, situation.find_person(name.substr(1)));
  if (PersonId(name).is_person()) return has_gone_to(page, name);
  const std::string target = situation.present_target(policy_or_target_of(page));
  return target == name || target == situation.find_service(name).policy ||
         page.start.target == name;
}

std::string acknowledger_of(const Page& page) {
  const std::optional<Answer> latest = page.latest_answer();
  if (latest) return latest->kind == Answer::Kind::kAcknowledge ? latest->by : "";
  return page.acknowledgements.empty() ? "" : page.acknowledgements.front().by;
}

PageChoice choose_pages(const Draft& draft, const std::vector<Page>& pages,
                        const Command& command) {
  PageChooser chooser(draft, pages, command);
  PageChoice choice = chooser.choose();
  if (!chooser.rivals().empty())
    choice.refusal = refusal_for_others(draft, pages, command, chooser.rivals());
  return choice;
}

Offer offer_for_page(const Situation& situation, const Command& command,
                     const std::string& target) {
  const bool is_person = PersonId(target).is_person();
  const std::string whom =
      is_person ? escape(situation.name_of(target)) : situation.entries.target(target);
  const Command answer = for_page(command, is_person ? target : situation.present_target(target));
  const std::string label = escape(grammar::label_of({for_page(command, "")}, "")) + " for " + whom;
  return offer_command(unescape(shorten(label, kPageLabelCharsMax, kMarkupBytesMax)),
                       to_text(answer));
}

std::vector<Offer> offers_for_pages(const Draft& draft, const std::vector<Page>& pages,
                                    const Command& command, const PageList& wanted) {
  std::vector<Offer> offers;
  for (const std::string& target : targets_of(wanted)) {
    if (offers.size() == kListedTargetsMax) break;
    const Command named = for_page(command, draft.situation().present_target(target));
    if (!PageChooser(draft, pages, named).choose().pages.empty())
      offers.push_back(offer_for_page(draft.situation(), command, target));
  }
  return offers;
}

std::set<std::string> targets_of(const PageList& pages) {
  std::set<std::string> targets;
  for (const Page* page : pages) targets.insert(policy_or_target_of(*page));
  return targets;
}

std::string target_list(const EntryNames& entries, const std::set<std::string>& targets) {
  std::vector<std::string> names;
  for (const std::string& target : targets) {
    if (names.size() < kListedTargetsMax) names.push_back(entries.target(target));
  }
  if (targets.size() > names.size()) names.emplace_back("others");
  if (names.size() < 2) return comma_list(names);
  const std::string last = std::move(names.back());
  names.pop_back();
  return comma_list(names) + " and " + last;
}

Question ask_which_page(const EntryNames& entries, const std::set<std::string>& targets,
                        std::vector<Offer> offers) {
  std::string message = crdt::concat("This has paged ", target_list(entries, targets),
                                     ". Say which page you mean, as in `",
                                     std::get<RunText>(offers.front().press.action).text, "`.");
  return {std::move(message), std::move(offers)};
}

}  // namespace slack::incident
