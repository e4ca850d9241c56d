#include "slack/domain/alert/own_pages.h"

#include <algorithm>
#include <map>
#include <utility>

#include "crdt/types/idempotency.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/change/answer_decisions.h"
#include "slack/domain/incident/change/apply.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/people/people_list.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kAnsweredNamesMax = 5;
constexpr std::chrono::milliseconds kOneAnswerSpans{100};  // It is dated apart for each page.

// An alert that its sender no longer lists is not what the person has in mind.
bool has_firing_alert(FeatureContext& context, const Page& page) {
  return page.alerts.count > page.alerts.first.size() ||
         std::ranges::any_of(page.alerts.first, [&](const PagedAlert& alert) {
           const auto record = view_record(context, record_key(alert.id));
           return !record || (record->firing() && !record->omission &&
                              (record->end.at < alert.reported ||
                               record->pattern().outlasts_flaps(alert.reported)));
         });
}

class OwnPageAnswers {
 public:
  OwnPageAnswers(const AlertRequest& request, const PageFilter& is_chosen, const Command& command)
      : request_(request), context_(request.context), is_chosen_(is_chosen), command_(command) {}

  void find_in(const Home& home) {
    const auto document = context_.copy_of(home.pages_key());
    if (!document) return;
    is_repeated_ |= crdt::is_handled(*document, request_.id);
    const Incident incident = read_incident(*document, home.as_incident());
    if (incident.merged_into) return;
    const std::vector<Page> all = read_pages(*document);
    std::vector<const Page*> pages;
    for (const Page& page : all) {
      if (is_chosen_(home, page) && (page.has_alerts || !incident.resolved()))
        pages.push_back(&page);
    }
    const auto is_firing = [&](const Page& page) { return has_firing_alert(context_, page); };
    for (const Page* page : pages_to_answer(pages, command_, context_.cluster_time(), is_firing)) {
      found_[home].title = incident.title.value();
      found_[home].pages.push_back(*page);
    }
  }

  // An alert can stay acknowledged for weeks, and `unack` must not bring all of those back. Of the
  // pages that have an answer, only those of the latest count, and only if none is running.
  void answer() {
    const auto* steer = std::get_if<SteerPage>(&command_);
    const bool takes_all = steer == nullptr || steer->kind == SteerPage::Kind::kCancel;
    const auto answered_at = [](const Page& page) {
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
      if (!is_repeated_ && !found.pages.empty()) answer_in(home, found);
    }
  }

  [[nodiscard]] std::optional<AlertReply> reply() const {
    if (names_.empty() && !refusal_.empty())
      return AlertReply{.text = refusal_, .is_refused = true};
    if (names_.empty())
      return is_repeated_ ? std::optional(AlertReply{"I have already done that."}) : std::nullopt;
    std::vector<std::string> names(names_.begin(), names_.end());
    names.resize(std::min(names.size(), kAnsweredNamesMax));
    std::string text = confirmation_of(answer_, answered_, EntryNames(context_)) +
                       "\nThis covers " + listed_some(names, names_.size() + unnamed_) + '.';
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

  void answer_in(const Home& home, const Found& found) {
    const std::vector<Page>& pages = found.pages;
    bool changed = false;
    auto refusal =
        commit_draft(context_, situation_of(context_, home.as_incident(), request_.settings),
                     request_.origin(), [&](Draft& draft) { changed = write(draft, pages); });
    if (refusal) refusal_ = std::move(refusal->message);
    if (refusal || !changed) return;
    answered_.insert(answered_.end(), pages.begin(), pages.end());
    for (const Page& page : pages) {
      for (const PagedAlert& alert : page.alerts.first) names_.insert(alert.name);
      if (const std::string_view caveat = caveat_of(answer_, page.alerts.is_quiet, page.held());
          !caveat.empty())
        caveat_ = caveat;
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
  const Command& command_;
  std::map<Home, Found> found_;
  Answer answer_;
  std::vector<Page> answered_;
  std::string_view caveat_;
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

std::optional<AlertReply> answer_pages_in(const AlertRequest& request, const std::set<Home>& homes,
                                          const PageFilter& is_chosen, const Command& command) {
  OwnPageAnswers answers(request, is_chosen, command);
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
