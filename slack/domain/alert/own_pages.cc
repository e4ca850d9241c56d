#include "slack/domain/alert/own_pages.h"

#include <algorithm>
#include <map>
#include <utility>

#include "crdt/types/idempotency.h"
#include "slack/domain/alert/after_answer.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/answer_decisions.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/people/people_list.h"
#include "slack/runtime/feature/decoded_values.h"
#include "slack/runtime/feature/documents.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kAnsweredNamesMax = 5;
constexpr std::chrono::milliseconds kOneAnswerSpans{100};  // It is dated apart for each page.

// An alert that its sender no longer lists is not what the person has in mind. One that has
// returned or risen since has a later page.
bool has_firing_alert(FeatureContext& context, const Page& page) {
  return page.alerts.count > page.alerts.first.size() ||
         std::ranges::any_of(page.alerts.first, [&](const PagedAlert& alert) {
           const auto record = view_record(context, record_key(alert.id));
           if (!record) return true;
           if (!record->firing() || record->omission) return false;
           const ReportPattern& pattern = record->pattern();
           return record->end.at < alert.reported &&
                  std::max(pattern.failed_anew, pattern.rose_at) <= alert.reported;
         });
}

// Whether the page has begun because the person escalated or reassigned an earlier one, and is
// still waiting or in someone's hands. `all` are the pages of its home.
bool was_passed_on_by(FeatureContext& context, const std::string& person, const Page& page,
                      const std::vector<Page>& all) {
  const auto has_alerts_left = [&](const Page& one) { return has_firing_alert(context, one); };
  const SteerPage reassign{SteerPage::Kind::kReassign};
  if (pages_to_answer({&page}, reassign, context.cluster_time(), has_alerts_left).empty())
    return false;
  const auto passes_on = [&](const Answer& given) {
    return given.by == person &&
           (given.kind == Answer::Kind::kEscalate || given.kind == Answer::Kind::kReassign);
  };
  if (!page.has_alerts) {
    return std::ranges::any_of(all, [&](const Page& earlier) {
      const std::optional<Answer>& given = earlier.other_answer;
      return given && passes_on(*given) && given->at == page.start.follows;
    });
  }
  return std::ranges::any_of(page.alerts.first, [&](const PagedAlert& alert) {
    const auto record = view_record(context, record_key(alert.id));
    if (!record) return false;
    const auto entry = std::ranges::find(record->pages, page.id, &PageEntry::page);
    return entry != record->pages.end() &&
           std::ranges::any_of(record->answers, [&](const RecordedAnswer& one) {
             return one.given.at == entry->follows && passes_on(one.given);
           });
  });
}

// Whom the pages of each home have gone to. A home is read when it is asked for.
template <auto& kPrefix>
struct PagedPeople : Follower {
  PagedPeople() : Follower(kPrefix) {}

  static bool has_any(FeatureContext& context, const Home& home, const std::set<std::string>& ids) {
    auto& known = context.decoded_values().lasting<PagedPeople>();
    for (const std::string& key : std::exchange(known.stale, {}))
      known.people.erase(Home::from_key(key).value_or(Home()));
    if (!known.people.contains(home)) {
      const auto facts = own_facts_of(context, home);
      if (!facts) return true;
      std::set<std::string>& all = known.people[home];
      for (const Page& page : facts->pages) {
        all.insert(page.start.target);
        all.insert_range(page.people());
      }
    }
    return std::ranges::find_first_of(ids, known.people[home]) != ids.end();
  }

  std::map<Home, std::set<std::string>> people;
};

class OwnPageAnswers {
 public:
  OwnPageAnswers(const AlertRequest& request, const PageFilter& is_chosen, const Command& command,
                 const PageFilter& may_correct)
      : request_(request),
        context_(request.context),
        is_chosen_(is_chosen),
        may_correct_(may_correct),
        command_(command) {}

  void find_in(const Home& home) {
    const auto document = context_.copy_of(home.pages_key());
    if (!document) return;
    is_repeated_ |= crdt::is_handled(*document, request_.id);
    const Incident incident = read_incident(*document, home.as_incident());
    if (incident.merged_into) return;
    const std::vector<Page> all = read_pages(*document);
    const bool can_correct = may_correct_ && page_in_place_of(command_);
    std::vector<const Page*> pages;
    std::vector<const Page*> passed_on;
    for (const Page& page : all) {
      if ((!page.has_alerts && incident.resolved()) || !is_named(page)) continue;
      if (is_chosen_(home, page)) {
        pages.push_back(&page);
      } else if (can_correct && was_passed_on_by(context_, request_.actor, page, all) &&
                 may_correct_(home, page)) {
        passed_on.push_back(&page);
        passed_on_.insert(page.id);
      }
    }
    const auto is_firing = [&](const Page& page) { return has_firing_alert(context_, page); };
    pages = pages_to_answer(pages, command_, context_.cluster_time(), is_firing);
    pages.insert(pages.end(), passed_on.begin(), passed_on.end());
    for (const Page* page : pages) {
      found_[home].title = incident.title.value();
      found_[home].pages.push_back(*page);
    }
  }

  // An alert can stay acknowledged for weeks, and `unack` must not bring all of those back. Of the
  // pages that have an answer, only those of the latest count, and only if none is running. A page
  // that the person has passed on counts as answered at its start.
  void answer() {
    const auto* steer = std::get_if<SteerPage>(&command_);
    const bool takes_all = steer == nullptr || steer->kind == SteerPage::Kind::kCancel;
    const auto answered_at = [&](const Page& page) {
      if (passed_on_.contains(page.id)) return page.start.at;
      if (page.awaits_answer()) return crdt::WallTime::max();
      return page.latest_answer()
          .value_or(Answer{.at = page.stopped_at.value_or(page.start.at)})
          .at;
    };
    crdt::WallTime latest;
    for (const auto& [home, found] : found_) {
      for (const Page& page : found.pages) latest = std::max(latest, answered_at(page));
    }
    for (auto& [home, found] : found_) {
      std::erase_if(found.pages, [&](const Page& page) {
        return latest - answered_at(page) > kOneAnswerSpans &&
               !(takes_all && page.is_snoozed(context_.cluster_time()));
      });
      if (is_repeated_) continue;
      leave_with_others(found.pages);
      if (!found.pages.empty()) answer_in(home, found);
    }
  }

  [[nodiscard]] std::optional<AlertReply> reply() const {
    if (names_.empty() && !refusal_.empty())
      return AlertReply{.text = refusal_, .is_refused = true};
    if (names_.empty())
      return is_repeated_ ? std::optional(AlertReply{"I have already done that."}) : std::nullopt;
    std::vector<std::string> names(names_.begin(), names_.end());
    names.resize(std::min(names.size(), kAnsweredNamesMax));
    std::string text = confirmation_of(context_, answer_, answered_) + "\nThis covers " +
                       listed_some(names, names_.size() + unnamed_) + '.';
    if (!caveat_.empty()) text.append("\n").append(caveat_);
    if (!refusal_.empty()) text += "\nSome of your pages go on as before. " + refusal_;
    if (context_.cluster().partitioned()) text.append("\n").append(kPeerOutOfReach);
    return AlertReply{.text = std::move(text), .changed = true};
  }

 private:
  struct Found {
    std::string title;  // Of the incident.
    std::vector<Page> pages;
  };

  [[nodiscard]] bool is_named(const Page& page) const {
    const std::string name = page_named_in(command_);
    return name.empty() || is_page_for(situation_of(context_, {}, request_.settings), page, name);
  }

  // A correction does not take a page away from someone who has answered it.
  void leave_with_others(std::vector<Page>& pages) {
    const auto is_taken = [&](const Page& page) {
      return passed_on_.contains(page.id) && !page.awaits_answer();
    };
    const auto taken = std::ranges::find_if(pages, is_taken);
    if (taken == pages.end()) return;
    const std::optional<Answer> latest = taken->latest_answer();
    const std::string& holder = latest ? latest->by : taken->acknowledgements.front().by;
    refusal_ = "That page is now with " + mention(holder) +
               ", who has answered it. Ask them to pass it on, or call in more help with `page`.";
    std::erase_if(pages, is_taken);
  }

  void answer_in(const Home& home, const Found& found) {
    const std::vector<Page>& pages = found.pages;
    bool changed = false;
    const Situation situation = situation_of(context_, home.as_incident(), request_.settings);
    auto refusal = commit_draft(context_, situation, request_.origin(),
                                [&](Draft& draft) { changed = write(draft, pages); });
    if (refusal) refusal_ = std::move(refusal->message);
    if (refusal || !changed) return;
    for (const Page& page : pages) {
      answered_.push_back(page.alerts);
      for (const PagedAlert& alert : page.alerts.first) names_.insert(alert.name);
      std::string caveat = caveat_of(situation, answer_, page.alerts.is_quiet, page.held());
      if (caveat.size() > caveat_.size()) caveat_ = std::move(caveat);
      unnamed_ += page.alerts.count - page.alerts.first.size();
      if (page.alerts.first.empty())
        names_.insert(found.title.empty() ? "an incident" : in_quotes(found.title));
    }
  }

  bool write(Draft& draft, const std::vector<Page>& pages) {
    const std::optional<Answer> answer = answer_of(draft, command_);
    if (!answer) return false;
    answer_ = *answer;
    Decision decision = decision_of(*answer);
    for (const Page& page : pages) {
      answer_page(draft, page, *answer);
      decision.subjects.push_back(page.id);
    }
    write_answer_decision(draft.edit(), decision);
    if (answer->kind == Answer::Kind::kEscalate && !draft.changed())
      draft.refuse({std::string(kNoFurtherStep)});
    mark_as_visit(context_, draft);
    return draft.changed();
  }

  const AlertRequest& request_;
  FeatureContext& context_;
  const PageFilter& is_chosen_;
  const PageFilter& may_correct_;
  const Command& command_;
  std::set<std::string> passed_on_;  // The ids of those found pages that are now with others.
  std::map<Home, Found> found_;
  Answer answer_;
  std::vector<PageAlerts> answered_;
  std::string caveat_;           // The fullest of any page.
  std::set<std::string> names_;  // Of what has been answered, in markup.
  std::size_t unnamed_ = 0;
  std::string refusal_;
  bool is_repeated_ = false;
};

}  // namespace

PageFilter pages_of(FeatureContext& context, const std::string& person) {
  oncall::OnCallSetup setup(context);
  const bool gets_quiet =
      setup.contacts(person).empty() || !setup.contacts_for_page(person, true).empty();
  return [ids = setup.people().ids_of(person), gets_quiet](const Home&, const Page& page) {
    if (page.alerts.is_quiet && !gets_quiet) return false;
    const auto is_own = [&](const std::string& id) { return ids.contains(id); };
    return is_own(page.start.target) || std::ranges::any_of(page.people(), is_own);
  };
}

bool may_have_paged(FeatureContext& context, const Home& home, const std::set<std::string>& ids) {
  return home.is_service()
             ? PagedPeople<documents::kServicePages.prefix>::has_any(context, home, ids)
             : PagedPeople<documents::kIncident.prefix>::has_any(context, home, ids);
}

// A command that names whom to page can correct a page that is now with someone else.
std::set<Home> homes_to_answer(const PageDirectory& directory, const std::string& person,
                               const Command& command) {
  return directory.homes(page_in_place_of(command) ? "" : person);
}

bool has_passed_on(const AlertRequest& request, const Home& home, const PageFilter& is_chosen) {
  const auto all = request.context.inspect(home.pages_key(), &read_pages);
  return all && std::ranges::any_of(*all, [&](const Page& page) {
           return is_chosen(home, page) &&
                  was_passed_on_by(request.context, request.actor, page, *all);
         });
}

std::optional<AlertReply> answer_pages_in(const AlertRequest& request, const std::set<Home>& homes,
                                          const PageFilter& is_chosen, const Command& command,
                                          const PageFilter& may_correct) {
  OwnPageAnswers answers(request, is_chosen, command, may_correct);
  for (const Home& home : homes) answers.find_in(home);
  answers.answer();
  return answers.reply();
}

void note_idle_answer(const AlertRequest& request, const std::set<Home>& homes,
                      const PageFilter& is_chosen, const Command& command) {
  FeatureContext& context = request.context;
  for (const Home& home : homes) {
    const auto all = context.inspect(home.pages_key(), &read_pages);
    if (!all) continue;
    std::vector<const Page*> pages;
    for (const Page& page : *all) {
      if (is_chosen(home, page)) pages.push_back(&page);
    }
    if (pages.empty()) continue;
    std::ignore = commit_writes(
        context, situation_of(context, home.as_incident(), request.settings), request.origin(),
        [&](Draft& draft) {
          if (const auto answer = answer_of(draft, command))
            write_answer_decision(draft.edit(), idle_decision_of(*answer, command, pages));
        });
  }
}

}  // namespace slack::alerts
